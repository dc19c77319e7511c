// The effect of a rebalance: the usage of each subvolume before and after it, the data to move, and the expected duration.
import type { Balance } from '../../../../shared/model/plan/plan.ts';
import { balanceFields } from '../../../columns/plans.ts';
import { Figures } from '../elements/figures.tsx';
import { Duration, Size } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';

const shownAtOnce = 25;

export function BalanceTable({
  balance: { subvolumes, movingBytes, expectedMs, assumedMs },
}: {
  balance: Balance;
}) {
  return (
    <>
      <Figures
        of={[
          { name: 'Data to move', value: <Size bytes={movingBytes} /> },
          {
            name: 'Expected duration',
            value: <Duration ms={expectedMs ?? assumedMs ?? null} />,
            note:
              expectedMs === null
                ? 'assumed until enough data has been moved on this volume'
                : 'at the rate measured on this volume',
          },
        ]}
      />
      <Table
        caption="Subvolumes before and after the rebalance"
        items={subvolumes}
        atOnce={shownAtOnce}
        fields={balanceFields}
        onPhone={['used-before', 'used-after']}
      />
    </>
  );
}

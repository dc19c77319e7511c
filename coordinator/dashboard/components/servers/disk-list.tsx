// The disks of one server or of all. Blank ones can be selected, and added in one step.
import { useState } from 'preact/hooks';
import { counted } from '../../../../shared/lib/counted.ts';
import { readList } from '../../../../shared/lib/read-value.ts';
import type { DiskView } from '../../../api/views/disk-view.ts';
import { diskFields, noteOn } from '../../../columns/places.ts';
import { useMay } from '../../client/caller.ts';
import { useOpen } from '../../client/drafts.ts';
import { questions } from '../../client/questions.ts';
import { useForm } from '../../client/use-form.ts';
import type { Column } from '../elements/field-column.tsx';
import { Listing } from '../elements/listing.tsx';
import { Table } from '../elements/table.tsx';
import { AddDisks } from './add-disks.tsx';

export function DiskList({ server }: { server?: string }) {
  /** As `SERVER:DEVICE`, from any page of the list. */
  const form = useForm(`selected disks ${server}`, { disks: { label: 'Disks' } });
  const [isAdding, setAdding] = useOpen(form.key);
  const [added, setAdded] = useState<readonly string[] | null>(null);
  const isOperator = useMay('operator');
  const canAdd = ({ use, isFresh }: DiskView) => isOperator && use === 'blank' && isFresh;

  function select(names: readonly string[]): void {
    form.set('disks', [...new Set(names)].sort().join());
    setAdded(null);
    if (names.length === 0) setAdding(false);
  }

  /** A disk that another user has added has no box to untick. */
  const selectedIn = (disks: readonly DiskView[]) =>
    readList(form.values.disks).filter(
      (name) => !disks.some((disk) => nameOf(disk) === name && !canAdd(disk)),
    );

  const selectColumn = (selected: readonly string[]): Column<DiskView> => ({
    title: 'Add',
    cell(disk) {
      const name = nameOf(disk);
      const others = selected.filter((each) => each !== name);
      return (
        canAdd(disk) && (
          <input
            type="checkbox"
            aria-label={`Select ${name}`}
            checked={selected.includes(name)}
            onChange={({ currentTarget }) => select(currentTarget.checked ? [...others, name] : others)}
          />
        )
      );
    },
  });
  return (
    <Listing
      question={questions.disks}
      filters={{ server }}
      nothing="No known disks."
      {...(server === undefined && { file: ['disks', diskFields] as const })}
    >
      {(disks) => {
        const selected = selectedIn(disks);
        return (
          <>
            {(disks.some(canAdd) || selected.length > 0) && (
              <Selection
                blank={disks.filter(canAdd).map(nameOf)}
                selected={selected}
                onSelect={select}
                onAdd={() => setAdding(true)}
              />
            )}
            {isAdding && selected.length > 0 && (
              <AddDisks
                name={form.key}
                disks={selected}
                onAdded={() => {
                  select([]);
                  setAdded(selected);
                }}
                onClose={() => setAdding(false)}
              />
            )}
            {added !== null && (
              <p class="preview-card" role="status">
                Declared: {added.join(', ')}. The list shows each disk as a slot once Mortar has formatted it.
                If you keep a cluster.toml, update it: <code>mortar export</code>
              </p>
            )}
            <Table
              caption="Disks"
              items={disks}
              keyOf={nameOf}
              fields={diskFields}
              looks={{
                server: server === undefined && {},
                use: {
                  cell: (disk) => (
                    <>
                      {disk.use}
                      <small class="why">{noteOn(disk)}</small>
                    </>
                  ),
                },
                note: false,
              }}
              onPhone={['device', 'use', ...(server === undefined ? [] : ['serial'])]}
              columns={disks.some(canAdd) ? [selectColumn(selected)] : []}
            />
          </>
        );
      }}
    </Listing>
  );
}

interface SelectionProps {
  /** The disks on this page that can be added. */
  readonly blank: readonly string[];
  readonly selected: readonly string[];
  readonly onSelect: (names: readonly string[]) => void;
  readonly onAdd: () => void;
}

function Selection({ blank, selected, onSelect, onAdd }: SelectionProps) {
  const isEmpty = selected.length === 0;
  return (
    <p class="actions">
      <button type="button" class={isEmpty ? undefined : 'main'} disabled={isEmpty} onClick={onAdd}>
        Add {isEmpty ? 'disks' : counted(selected.length, 'disk')} …
      </button>
      <button type="button" onClick={() => onSelect(isEmpty ? blank : [])}>
        {isEmpty ? `Select ${counted(blank.length, 'blank disk')}` : 'Clear selection'}
      </button>
      <small>A volume with replica 3 needs a disk on each of three servers.</small>
    </p>
  );
}

function nameOf({ server, device }: DiskView): string {
  return `${server}:${device}`;
}

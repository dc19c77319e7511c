// All volumes. By default, the one that will be full first is at the top.
import { questions } from '../client/questions.ts';
import { useFilters } from '../client/route.ts';
import { TextFilter } from '../components/filter.tsx';
import { Title } from '../components/headings.tsx';
import { Listing } from '../components/listing.tsx';
import { NoVolumes, VolumeTable } from '../components/volume-table.tsx';

export function VolumesScreen() {
  const [{ search = '', order = 'full-in' }] = useFilters();
  return (
    <>
      <Title text="Volumes">
        <TextFilter name="search" label="Search volumes" />
      </Title>
      <Listing
        key={`${search} ${order}`}
        question={questions.volumes}
        filters={{ order, search }}
        file="volumes"
        nothing={search === '' ? <NoVolumes /> : 'No volumes match the filter.'}
      >
        {(volumes) => <VolumeTable volumes={volumes} order={order} />}
      </Listing>
    </>
  );
}

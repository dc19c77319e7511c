// All volumes. By default, the one that will be full first is at the top.

import { volumeFields } from '../../columns/volumes.ts';
import { questions } from '../client/questions.ts';
import { useFilters } from '../client/route.ts';
import { Listing } from '../components/elements/listing.tsx';
import { TextFilter } from '../components/forms/filter.tsx';
import { ListTitle } from '../components/forms/list-title.tsx';
import { DeletedVolumes } from '../components/volumes/deleted-volumes.tsx';
import { VolumeForm } from '../components/volumes/volume-form.tsx';
import { NoVolumes, VolumeTable } from '../components/volumes/volume-table.tsx';

export function VolumesScreen() {
  const [{ search = '', order = 'out-of-space' }] = useFilters();
  return (
    <>
      <ListTitle
        text="Volumes"
        label="Create volume"
        needs="operator"
        form={(close) => <VolumeForm onClose={close} />}
      >
        <TextFilter name="search" label="Search volumes" />
      </ListTitle>
      <Listing
        key={`${search} ${order}`}
        question={questions.volumes}
        filters={{ order, search }}
        file={['volumes', volumeFields]}
        nothing={search === '' ? <NoVolumes /> : 'No volumes match the filter.'}
      >
        {(volumes) => <VolumeTable volumes={volumes} order={order} />}
      </Listing>
      <DeletedVolumes />
    </>
  );
}

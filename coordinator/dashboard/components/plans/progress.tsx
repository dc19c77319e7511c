// The progress of plans and their long work.
import { counted } from '../../../../shared/lib/counted.ts';
import type { ListedPlan } from '../../../api/views/plan-view.ts';
import { Duration, Size } from '../elements/quantities.tsx';

/** `share` is from 0 to 1, or null if unknown. */
export function Progress({ share, label }: { share: number | null; label: string }) {
  return share === null ? (
    <progress aria-label={label} />
  ) : (
    <progress aria-label={label} max={1} value={share} title={`${Math.round(share * 100)}%`} />
  );
}

/** Shows `164 GiB of 265 GiB · 9.3 GiB/s · 18m left`. */
export function JobFacts({ job }: { job: NonNullable<ListedPlan['job']> }) {
  const { share, files, bytes, pending, bytesPerSecond, timeLeftMs, isEstimated } = job;
  const about = isEstimated ? 'about ' : '';
  return (
    <>
      {bytes !== null && (
        <span>
          <Size bytes={bytes} />
          {share !== null && share > 0 && (
            <>
              {' '}
              of {about}
              <Size bytes={bytes / share} />
            </>
          )}{' '}
          moved
        </span>
      )}
      {files !== null && files > 0 && <span>{counted(files, 'file')}</span>}
      {pending !== null && <span>{counted(pending, 'pending heal')}</span>}
      {bytesPerSecond !== null && (
        <span>
          <Size bytes={bytesPerSecond} />
          <small>/s</small>
        </span>
      )}
      {timeLeftMs !== null && (
        <strong>
          {about}
          <Duration ms={timeLeftMs} /> left
        </strong>
      )}
    </>
  );
}

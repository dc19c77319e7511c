// One share: its usage, the commands for its clients, and its settings.
import { useState } from 'preact/hooks';
import type { ShareView } from '../../api/views/share-view.ts';
import { useMay } from '../client/caller.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { FullWhen, Size } from '../components/elements/quantities.tsx';
import { Sentence } from '../components/elements/text.tsx';
import { ShareAction } from '../components/shares/share-action.tsx';
import { ShareForm } from '../components/shares/share-form.tsx';
import { ShareKeys } from '../components/shares/share-keys.tsx';
import { ClientSetup } from '../components/volumes/client-setup.tsx';

const protocols: Readonly<Record<string, string>> = { glusterfs: 'GlusterFS', nfs: 'NFS' };

export function ShareScreen({ name }: { name: string }) {
  return (
    <Answered to={useAnswer(questions.share(name))}>
      {(share) => (
        <>
          <Title text={name}>
            <p class="facts">
              <State of={share.standing} />
              <span>
                <Size bytes={share.usedBytes} /> of <Size bytes={share.sizeBytes} /> used
              </span>
              {share.fullAt !== null && (
                <span>
                  full in <FullWhen fullAt={share.fullAt} />
                </span>
              )}
              <span>clients: {share.allow.join(', ') || 'none'}</span>
              {share.owner !== null && <span>owner at its creation: {share.owner}</span>}
              <a href={linkTo('volumes', share.volume)}>volume: {share.volume}</a>
            </p>
          </Title>
          <Sentence text={share.standing.reason} />
          <Sentence text={share.nfsRoot} />
          <Sentence
            text={
              share.volumeAccess &&
              `Other access: ${share.volumeAccess.sentence}, with the files of all its shares`
            }
          />
          <Sentence text={share.glusterProblem} />
          <Sentence text={share.nfsProblem && `NFS does not work yet: ${share.nfsProblem}`} />
          {share.mounts.map(({ protocol, command, fstab }) => (
            <Section
              key={protocol}
              title={`Mount with ${protocols[protocol] ?? protocol}`}
              aside={<small>as root on a client</small>}
            >
              <ol class="instructions">
                {protocol === 'glusterfs' && <ClientSetup hostsLines={share.hostsLines} />}
                <li>
                  Mount the share:
                  <pre>{command}</pre>
                </li>
                <li>
                  To mount it at every boot, add to <code>/etc/fstab</code>:<pre>{fstab}</pre>
                </li>
              </ol>
            </Section>
          ))}
          <ShareKeys share={share} />
          <Changes share={share} />
        </>
      )}
    </Answered>
  );
}

function Changes({ share }: { share: ShareView }) {
  const [isOpen, setOpen] = useState(false);
  if (!useMay('operator')) return null;
  if (isOpen) return <ShareForm existing={share} onClose={() => setOpen(false)} />;
  return (
    <div class="actions">
      <button type="button" onClick={() => setOpen(true)}>
        Change
      </button>
      <ShareAction
        wanted={{ name: share.name, delete: {} }}
        question={`Delete ${share.name}? Its files are kept in ${share.volume}.`}
        onDone={() => location.assign(linkTo('shares'))}
      >
        Delete
      </ShareAction>
    </div>
  );
}

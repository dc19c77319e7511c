// One share: its usage, the commands for its clients, and its settings.
import { useMay } from '../client/caller.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { FullWhen, Size } from '../components/elements/quantities.tsx';
import { Sentence } from '../components/elements/text.tsx';
import { inShareWords, KeepFiles, ShareChanges } from '../components/shares/share-form.tsx';
import { ShareKeys } from '../components/shares/share-keys.tsx';
import { ClientSetup } from '../components/volumes/client-setup.tsx';

const protocols: Readonly<Record<string, string>> = { glusterfs: 'GlusterFS', nfs: 'NFS' };

export function ShareScreen({ name }: { name: string }) {
  const answer = useAnswer(questions.share(name));
  const isOperator = useMay('operator');
  return (
    <Answered to={answer} name={name}>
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
          <Sentence text={share.standing.reason && inShareWords(share.standing.reason)} />
          {isOperator && <KeepFiles share={share} />}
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
          {isOperator && <ShareChanges share={share} version={answer.version} />}
        </>
      )}
    </Answered>
  );
}

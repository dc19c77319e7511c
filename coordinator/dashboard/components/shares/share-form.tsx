// The form for a new share, and the changes of an existing one.
import { readListOf } from '../../../../shared/lib/read-value.ts';
import type { ShareView } from '../../../api/views/share-view.ts';
import type { Texts } from '../../client/drafts.ts';
import { exactSize } from '../../client/exact-values.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { useForm } from '../../client/use-form.ts';
import { CloseButton, FormFields } from '../forms/form.tsx';
import { ShareAction } from './share-action.tsx';

const yesNo = { choices: { no: 'No', yes: 'Yes' }, initial: 'no' };
const settingFields = ({ nfs }: Partial<Texts>) => ({
  sizeBytes: { label: 'Size', placeholder: '200 GiB', isRequired: true },
  allow: {
    label: 'Clients',
    hint: 'Addresses and networks, separated by commas',
    placeholder: '10.0.5.0/24',
  },
  nfs: { label: 'NFS', ...yesNo },
  rootSquash: {
    label: 'Root on a client',
    choices: { squashed: 'Is the user 65534', root: 'Is root' },
    initial: 'squashed',
    isHidden: nfs !== 'yes',
  },
});
type Setting = keyof ReturnType<typeof settingFields>;

const keepFiles = 'Keep existing files';
const filesOption = '--use-files';

function settingsIn({ sizeBytes, allow, nfs, rootSquash }: Texts<Setting>) {
  return {
    sizeBytes: sizeBytes.trim(),
    allow: readListOf('network', allow),
    nfs: nfs === 'yes',
    rootSquash: nfs === 'no' || rootSquash === 'squashed',
  };
}

export function NewShare({ onClose }: { onClose: () => void }) {
  const volumes = useAnswer(questions.names()).value?.volumes ?? [];
  const fields = (values: Partial<Texts>) => ({
    name: { label: 'Name', hint: 'Lower-case letters, digits and “-”', isRequired: true },
    volume: { label: 'Volume', choices: volumes, initial: volumes[0] ?? '', isRequired: true },
    ...settingFields(values),
    s3: { label: 'S3 and Swift', ...yesNo },
    owner: {
      label: 'Owner',
      hint: 'UID or UID:GID. If empty: root, or 65534 with NFS',
      placeholder: '1000:1000',
    },
    useFiles: {
      label: keepFiles,
      keys: [filesOption],
      hint: 'Needed if a deleted share of this name has left files',
      ...yesNo,
    },
  });
  const form = useForm('new share', fields, { isNew: true });
  const { name, volume, s3, owner, useFiles } = form.values;
  const own = { volume, s3: s3 === 'yes', owner: owner.trim() || undefined, useFiles: useFiles === 'yes' };
  return (
    <FormFields form={form} title="Create share">
      <div class="actions">
        <ShareAction
          wanted={{ name: name.trim(), create: { ...settingsIn(form.values), ...own } }}
          form={form}
          onDone={onClose}
        >
          Create share
        </ShareAction>
        <CloseButton form={form} onClose={onClose} />
      </div>
    </FormFields>
  );
}

export function ShareChanges({ share, version }: { share: ShareView; version: string | null }) {
  const { name, volume } = share;
  const present = {
    sizeBytes: exactSize(share.sizeBytes),
    allow: share.allow.join(', '),
    nfs: share.nfs ? 'yes' : 'no',
    rootSquash: share.rootSquash ? 'squashed' : 'root',
  };
  const form = useForm(`share ${name}`, settingFields, { present, version });
  const edited = Object.entries(settingsIn(form.values)).filter(([key]) => key in form.edits);
  const leave = () => location.assign(linkTo('shares'));
  if (form.isOpen)
    return (
      <FormFields form={form} title={`Change ${name}`}>
        <div class="actions">
          <ShareAction wanted={{ name, change: Object.fromEntries(edited) }} form={form}>
            Save share
          </ShareAction>
          <CloseButton form={form} />
        </div>
      </FormFields>
    );
  return (
    <div class="actions">
      <button type="button" onClick={form.open}>
        Change
      </button>
      <ShareAction
        wanted={{ name, delete: {} }}
        version={version}
        question={`Delete ${name}? Its files are kept in ${volume}.`}
        onDone={leave}
      >
        Delete
      </ShareAction>
      <ShareAction
        wanted={{ name, delete: { deleteFiles: true } }}
        version={version}
        question={`Delete ${name} and all its files? They cannot be restored.`}
        onDone={leave}
      >
        Delete with files
      </ShareAction>
    </div>
  );
}

/** Returns the reason for the state of a share, with the button of the page for the option of the command. */
export function inShareWords(reason: string): string {
  return reason.replace(`create it with ${filesOption}`, `choose “${keepFiles}”`);
}

/** The way on for a new share whose directory has files. Empty for other shares. */
export function KeepFiles({ share }: { share: ShareView }) {
  const { name, volume, sizeBytes, allow, nfs, rootSquash, s3, failure } = share;
  if (!failure?.includes(filesOption)) return null;
  const create = { volume, sizeBytes, allow, nfs, rootSquash, s3: s3 !== null, useFiles: true };
  return (
    <div class="actions">
      <ShareAction wanted={{ name, create }}>{keepFiles}</ShareAction>
    </div>
  );
}

// The keys of S3 and Swift clients of a share. The secret of a new key is shown only once.
import { useState } from 'preact/hooks';
import type { NewShareKeyView, ShareKeyView } from '../../../api/views/s3-view.ts';
import type { ShareView } from '../../../api/views/share-view.ts';
import { keyFields } from '../../../columns/shares.ts';
import { questions } from '../../client/questions.ts';
import { Section } from '../elements/headings.tsx';
import { Table } from '../elements/table.tsx';
import { Sentence } from '../elements/text.tsx';
import { Action, DeleteAction } from '../forms/action.tsx';
import { NewSecret } from '../forms/new-secret.tsx';

export function ShareKeys({ share: { name, s3 } }: { share: ShareView }) {
  const [made, setMade] = useState<NewShareKeyView | null>(null);
  if (s3 === null) return null;
  return (
    <Section title="S3 and Swift">
      <p>
        {s3.endpoint}
        {s3.endpoint !== null && '. '}Objects are not visible as files, and files are not visible as objects.
        Both count towards the size.
      </p>
      <Sentence text={s3.problem} />
      <Keys share={name} keys={s3.keys} />
      <p class="actions">
        <Action path={`/v1/shares/${name}/keys`} body={{}} onDone={setMade}>
          Create key
        </Action>
      </p>
      {made !== null && (
        <NewSecret
          key={made.name}
          question={questions.share(name)}
          isIn={(share) => share.s3?.keys.some((key) => key.name === made.name) === true}
        >
          <p>Key {made.accessKey}. Copy its secret now: it is not shown again.</p>
          {made.commands.certificate !== null && (
            <>
              <p>On a client, store the certificate first:</p>
              <pre>{made.commands.certificate}</pre>
            </>
          )}
          <p>To use it with s3cmd:</p>
          <pre>{made.commands.s3cmd}</pre>
          <p>To use it with swift:</p>
          <pre>{made.commands.swift}</pre>
          <p>To use it with the AWS CLI or an SDK:</p>
          <pre>{made.commands.aws}</pre>
        </NewSecret>
      )}
    </Section>
  );
}

function Keys({ share, keys }: { share: string; keys: readonly ShareKeyView[] }) {
  return (
    <Table
      caption="Keys of S3 and Swift clients"
      items={keys}
      nothing="No keys."
      keyOf={({ name }) => name}
      fields={keyFields}
      looks={{ name: false }}
      onPhone={['created']}
      action={({ name }) => (
        <DeleteAction
          label="Revoke"
          path={`/v1/shares/${share}/keys/${name}`}
          question={`Revoke ${name}? Programs that use it lose access.`}
        />
      )}
    />
  );
}

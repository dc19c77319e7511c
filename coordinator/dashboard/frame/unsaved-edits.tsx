// Shows what was typed into forms that have disappeared, until the user discards it or the form returns.
import { useClosedForms } from '../client/closed-forms.ts';
import { sending, useDraft } from '../client/drafts.ts';
import type { Form } from '../client/use-form.ts';
import { CloseButton } from '../components/forms/form.tsx';

export function UnsavedEdits() {
  return useClosedForms().map((form) => <Unsaved key={form.key} form={form} />);
}

function Unsaved({ form }: { form: Form }) {
  const draft = useDraft(form.key);
  if (draft === undefined || sending.has(form.key) || Object.keys(draft.edits).length === 0) return null;
  return (
    <div class="banner">
      <p>
        <strong>Not saved:</strong> your form has closed, because its object was changed or removed elsewhere.
      </p>
      {Object.entries(form.fields).map(
        ([name, { label, kind }]) =>
          kind !== 'secret' &&
          name in draft.edits && (
            <p key={name}>
              {label}: {draft.edits[name] || 'none'}
            </p>
          ),
      )}
      <CloseButton form={form} label="Discard my edits" />
    </div>
  );
}

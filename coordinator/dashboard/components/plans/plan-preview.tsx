// Buttons that preview plans, and the preview. Nothing is stored until a plan is created.

import { useEffect, useRef, useState } from 'preact/hooks';
import { isDeletion } from '../../../../shared/model/access-roles.ts';
import { furtherReasons } from '../../../../shared/model/volume/volume-words.ts';
import type { PreviewView } from '../../../api/views/plan-view.ts';
import { useMay } from '../../client/caller.ts';
import { askPreview, asRefusal, Refusal } from '../../client/client.ts';
import { questions } from '../../client/questions.ts';
import type { PlanChoice } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { mayPass, useAnswer } from '../../client/use-answer.ts';
import { type Form, useForm } from '../../client/use-form.ts';
import { Reasons, Sentence, StepList } from '../elements/text.tsx';
import { Action, submitting, useAttempt } from '../forms/action.tsx';
import { FormFields } from '../forms/form.tsx';
import { BalanceTable } from './balance-table.tsx';
import { Candidates } from './candidates.tsx';
import { ChoiceForm, choiceFields } from './choice-form.tsx';
import { DetailTables } from './detail-tables.tsx';
import { PlanEffect } from './plan-effect.tsx';
import { Risks } from './risks.tsx';
import { Stakes } from './stakes.tsx';

interface Props {
  readonly choices: readonly PlanChoice[];
  /** The form whose values the choices have. Enter previews the first one. */
  readonly form?: Form;
  readonly onCreated?: () => void;
}

export function PlanPreview({ choices, form, onCreated }: Props) {
  const { isBusy, alert, attempt } = useAttempt(form);
  const [last, setLast] = useState<{ choice: PlanChoice; first: PreviewView; typed: string } | null>(null);
  if (!useMay('operator') || choices.length === 0) return null;
  const typed = JSON.stringify(form?.values ?? {});
  // An edit ends the preview.
  const shown = last?.typed === typed ? last : null;

  async function look(choice: PlanChoice): Promise<void> {
    setLast(null);
    const first = await askPreview(choice.path, choice.wanted);
    const { kind, sentence: detail } = first.decision;
    // A mere no belongs to the field that has caused it.
    if (form && kind === 'blocked' && first.plan === null && furtherReasons(first.decision).length === 0)
      throw new Refusal({ status: 400, detail });
    setLast({ choice, typed, first });
  }

  function finish(): void {
    form?.discard();
    onCreated?.();
  }

  return (
    <div class="preview">
      {choices.map((choice) => (
        <button
          {...submitting(form)}
          key={choice.label}
          disabled={isBusy}
          aria-expanded={shown?.choice.label === choice.label}
          onClick={() => void attempt(() => look(choice))}
        >
          {choice.label}
        </button>
      ))}
      {alert}
      {shown !== null && <PreviewCard {...shown} onCreated={finish} onClose={() => setLast(null)} />}
    </div>
  );
}

/** Calls `onChange` when one of the newest plans is created, starts or ends. Mortar changes a volume in no other way. */
function useOtherPlans(onChange: () => unknown): void {
  const plans = useAnswer(questions.plans({ limit: 10 })).value?.items;
  const now = plans?.map(({ id, status }) => `${id} ${status}`).join();
  const before = useRef(now);
  useEffect(() => {
    if (before.current !== undefined && before.current !== now) void onChange();
    before.current = now;
  }, [now]);
}

interface CardProps {
  readonly choice: PlanChoice;
  /** The preview before any choice of a repair. */
  readonly first: PreviewView;
  readonly onCreated: () => void;
  readonly onClose: () => void;
}

function PreviewCard({ choice, first, onCreated, onClose }: CardProps) {
  const { path } = choice;
  const [{ wanted, preview, typed }, setLatest] = useState({
    wanted: choice.wanted,
    preview: first,
    typed: '{}',
  });
  const open = preview.guidance?.choices.filter(({ name }) => !(name in choice.wanted)) ?? [];
  const key = `${path} ${JSON.stringify(choice.wanted)}`;
  const form = useForm(`choices ${key}`, choiceFields(open));
  const isOutdated = JSON.stringify(form.edits) !== typed;
  const confirmation = useForm(`confirm ${key}`, {
    confirm: { label: 'Confirmation', hint: `Type ${preview.decision.volume} to confirm` },
  });
  const needsName = 'goal' in wanted && isDeletion(wanted.goal);

  async function choose(chosen: Record<string, unknown>): Promise<void> {
    const body = { ...choice.wanted, ...chosen };
    setLatest({ wanted: body, preview: await askPreview(path, body), typed: JSON.stringify(form.edits) });
  }

  async function renew(): Promise<void> {
    const next = await askPreview(path, wanted).catch(asRefusal);
    if (!(next instanceof Refusal))
      setLatest((now) => (now.wanted === wanted ? { ...now, preview: next } : now));
    else if (!mayPass(next)) onClose();
  }
  useOtherPlans(renew);

  const { decision, timeToFull, descriptions, guidance } = preview;
  // A plan that cannot run now is only an example, and cannot be created.
  const plan = decision.kind === 'proposed' && !isOutdated ? preview.plan : null;
  // The reasons name shared disks. The first one repeats the finding or the request.
  const isExplained =
    guidance !== undefined || plan?.steps.some(({ kind }) => kind === 'make-brick-directory');
  return (
    <article class="preview-card">
      <Sentence text={decision.sentence} />
      <DetailTables of={guidance?.details} />
      {open.length > 0 && <ChoiceForm form={form} onChoose={choose} />}
      {plan === null ? (
        <Reasons of={furtherReasons(decision)} isLinked />
      ) : (
        <>
          {plan.balance === undefined ? (
            !needsName && <PlanEffect {...plan} timeToFull={timeToFull} />
          ) : (
            <BalanceTable balance={plan.balance} />
          )}
          <StepList of={descriptions} />
          {isExplained && <Reasons of={plan.reasons.slice(1)} />}
        </>
      )}
      {/* If something else blocks the change, the slots do not matter. */}
      {decision.kind !== 'blocked' && <Candidates candidates={plan?.candidates ?? decision.candidates} />}
      <Stakes of={plan?.stakes} />
      {plan !== null && <Risks of={plan.risks} caveats={preview.caveats} />}
      {plan !== null && needsName && <FormFields form={confirmation} layout="rows" />}
      <p class="actions">
        {plan !== null && (
          <Action
            path={path}
            body={{
              ...wanted,
              propose: true,
              ...(needsName && { confirm: confirmation.values.confirm.trim() }),
            }}
            weight="main"
            form={needsName ? confirmation : undefined}
            version={preview.version}
            onConflict={renew}
            onDone={({ proposed }) => {
              form.discard();
              onCreated();
              location.assign(linkTo('plans', proposed?.id ?? null));
            }}
          >
            Create plan
          </Action>
        )}
        <button
          type="button"
          onClick={() => {
            form.discard();
            confirmation.discard();
            onClose();
          }}
        >
          Close
        </button>
        {plan !== null && <small>It starts after its approval.</small>}
      </p>
    </article>
  );
}

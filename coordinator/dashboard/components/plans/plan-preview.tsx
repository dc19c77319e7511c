// Buttons that preview plans, and the preview. Nothing is stored until a plan is created.

import { useState } from 'preact/hooks';
import { isDeletion } from '../../../../shared/model/access-roles.ts';
import { furtherReasons } from '../../../../shared/model/volume/volume-words.ts';
import type { PreviewView } from '../../../api/views/plan-view.ts';
import { useMay } from '../../client/caller.ts';
import { asRefusal, change, Refusal } from '../../client/client.ts';
import type { PlanChoice } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { Reasons, Sentence, StepList } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { TextField } from '../forms/field.tsx';
import { BalanceTable } from './balance-table.tsx';
import { Candidates } from './candidates.tsx';
import { ChoiceForm } from './choice-form.tsx';
import { DetailTables } from './detail-tables.tsx';
import { Waits } from './plan-actions.tsx';
import { PlanEffect } from './plan-effect.tsx';
import { Risks } from './risks.tsx';
import { Stakes } from './stakes.tsx';

interface Shown {
  readonly choice: PlanChoice;
  /** Null while it is computed. */
  readonly answer: PreviewView | Refusal | null;
}

export function PlanPreview({ choices }: { choices: readonly PlanChoice[] }) {
  const [shown, setShown] = useState<Shown | null>(null);
  if (!useMay('operator') || choices.length === 0) return null;

  async function look(choice: PlanChoice): Promise<void> {
    setShown({ choice, answer: null });
    const answer = await change('POST', choice.path, choice.wanted).catch(asRefusal);
    setShown({ choice, answer });
  }

  return (
    <div class="preview">
      {choices.map((choice) => (
        <button
          type="button"
          key={choice.label}
          disabled={shown?.answer === null}
          aria-expanded={shown?.choice.label === choice.label}
          onClick={() => void look(choice)}
        >
          {choice.label}
        </button>
      ))}
      {shown?.answer instanceof Refusal && (
        <p class="refusal" role="alert">
          {shown.answer.message}
        </p>
      )}
      {shown !== null && shown.answer !== null && !(shown.answer instanceof Refusal) && (
        <PreviewCard choice={shown.choice} first={shown.answer} onClose={() => setShown(null)} />
      )}
    </div>
  );
}

interface CardProps {
  readonly choice: PlanChoice;
  /** The preview before any choice of a repair. */
  readonly first: PreviewView;
  readonly onClose: () => void;
}

function PreviewCard({ choice, first, onClose }: CardProps) {
  const { path } = choice;
  const [{ wanted, preview }, setLatest] = useState({ wanted: choice.wanted, preview: first });
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [isOutdated, setOutdated] = useState(false);
  const [typed, setTyped] = useState('');
  const needsName = 'goal' in wanted && isDeletion(wanted.goal);

  async function choose(chosen: Record<string, unknown>): Promise<void> {
    const body = { ...choice.wanted, ...chosen };
    const answer = await change('POST', path, body).catch(asRefusal);
    setRefusal(answer instanceof Refusal ? answer : null);
    setOutdated(answer instanceof Refusal);
    if (!(answer instanceof Refusal)) setLatest({ wanted: body, preview: answer });
  }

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
      <ChoiceForm
        choices={guidance?.choices.filter(({ name }) => !(name in choice.wanted)) ?? []}
        refusal={refusal}
        onEdit={() => setOutdated(true)}
        onChoose={(chosen) => void choose(chosen)}
      />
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
      <Risks of={plan?.risks} />
      {plan !== null && <Waits of={preview.waits} />}
      {plan !== null && needsName && (
        <TextField label={`Type ${decision.volume} to confirm`} value={typed} onInput={setTyped} />
      )}
      <p class="actions">
        {plan !== null && (
          <Action
            path={path}
            body={{ ...wanted, propose: true, ...(needsName && { confirm: typed.trim() }) }}
            weight="main"
            onDone={({ proposed }) => location.assign(linkTo('plans', proposed?.id ?? null))}
          >
            Create plan
          </Action>
        )}
        <button type="button" onClick={onClose}>
          Close
        </button>
        {plan !== null && <small>It starts after its approval.</small>}
      </p>
    </article>
  );
}

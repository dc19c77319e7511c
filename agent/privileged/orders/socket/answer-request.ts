// Turns a request line from the socket into a response line. Errors of valid requests are responses too; an invalid line returns null.

import { unreachable } from '../../../../shared/lib/assert.ts';
import { errorCodeOf } from '../../../../shared/lib/errors.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import type { Outcome } from '../../../../shared/model/plan/order.ts';
import type { HealInquiry } from '../../../../shared/model/report/heal-entries.ts';
import type { SignedBundle, SignedOrder } from '../../../../shared/protocol/messages.ts';
import {
  type LookName,
  type LookValue,
  PrivilegedRequest,
  type PrivilegedResponse,
} from '../../../../shared/protocol/privileged.ts';
import { parseIfValid } from '../../../../shared/protocol/valid-json.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';

const validRequest = Compile(PrivilegedRequest);

export type Looks = { [K in LookName]: () => Promise<LookValue<K>> };

export interface Answers {
  looks: Looks;
  /** The ticket that the next order must name. */
  ticket(): string;
  obey(signed: SignedOrder): Promise<Outcome>;
  configure(signed: SignedBundle): Promise<void>;
  confirm(generation: number): Promise<void>;
  inspect(inquiry: HealInquiry): Promise<void>;
}

/** Parses the request in `line`; null if it is invalid. */
export function parseRequest(line: string): PrivilegedRequest | null {
  return parseIfValid(validRequest, line);
}

/** Returns the response to `request`. An error other than MortarError is returned as `internal`; only bugs are thrown. */
export async function answerRequest(
  request: PrivilegedRequest,
  answers: Answers,
): Promise<PrivilegedResponse> {
  const { id } = request;
  try {
    switch (request.kind) {
      case 'look':
        return { id, kind: 'seen', value: await answers.looks[request.look](), ticket: answers.ticket() };
      case 'order':
        return { id, kind: 'outcome', outcome: await answers.obey(request.order) };
      case 'bundle':
        await answers.configure(request.bundle);
        return { id, kind: 'taken' };
      case 'confirm':
        await answers.confirm(request.generation);
        return { id, kind: 'taken' };
      case 'inspect':
        await answers.inspect(request.inquiry);
        return { id, kind: 'taken' };
      default:
        return unreachable(request);
    }
  } catch (error) {
    return { id, kind: 'error', code: errorCodeOf(error), message: describeFailure(error).slice(0, 2048) };
  }
}

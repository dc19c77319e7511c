// A stake answers "what exists only here?" for one thing that a step destroys. An approval covers these answers, and no worse ones.

import { type Static, Type } from 'typebox';
import { Nullable } from '../schema.ts';
import { Risk, type RiskCode } from './risk.ts';

/** Null if it is unknown. An approval then covers any amount. */
const Amount = Nullable(Type.Number({ minimum: 0 }));

/** Data that has no other copy, or that cannot be read. It is also a risk of the plan. */
export const Loss = Type.Object({
  ...Risk.properties,
  /** A file, a brick, a disk or a snapshot. Unlike the sentence, it is the same each time that the loss is found. */
  name: Type.String(),
  files: Amount,
  bytes: Amount,
});
export type Loss = Static<typeof Loss>;

/** Returns a list with one loss, or an empty list if `sentence` is null. */
export function lossOf(
  code: RiskCode,
  name: string,
  sentence: string | null,
  files: number | null = null,
): Loss[] {
  return sentence === null ? [] : [{ code, sentence, name, files, bytes: null }];
}

export const Stake = Type.Object({
  /** What is destroyed or given up, such as `gluster1:/bricks/b1`. */
  subject: Type.String(),
  /** About how many files and directories it has, if a later plan needs that number. */
  files: Type.Optional(Type.Number({ minimum: 0 })),
  /** The copies that remain. */
  survivors: Type.Array(Type.String()),
  /** The clients and programs that have it open. */
  writers: Type.Array(Type.String()),
  losses: Type.Array(Loss),
});
export type Stake = Static<typeof Stake>;

// A violation that an independent check finds in a plan.

export interface Violation {
  /** The number of the law in the design, the form of the plan, or a limit or placement rule of the policy. */
  readonly law: 3 | 4 | 5 | 6 | 10 | 'form' | 'limits' | 'placement';
  readonly sentence: string;
}

export function broken(law: Violation['law'], sentence: string): Violation {
  return { law, sentence };
}

/** The sentence for operators. */
export function describeViolation({ law, sentence }: Violation): string {
  return typeof law === 'number' ? `the plan is not safe: ${sentence}` : sentence;
}

/** The violation if the condition holds; else none. */
export function brokenIf(isBroken: boolean, law: Violation['law'], sentence: string): Violation[] {
  return isBroken ? [broken(law, sentence)] : [];
}

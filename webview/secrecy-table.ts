// Says which parts of the window and of the cluster view a drill, an exam or an open question hides. The extension's
// gate and the view's gate share this table.

/** `causes`: the learner must find the problems of a drill or an exam. `answer`: a lesson's question is still open. */
export type Hidden = 'nothing' | 'answer' | 'causes';

const IN_DRILLS: readonly Hidden[] = ['causes'];
const IN_QUESTIONS: readonly Hidden[] = ['answer'];
const IN_BOTH: readonly Hidden[] = ['causes', 'answer'];

const HIDDEN_IN = {
  // Each command, level and offer reveals one of these three.
  nothing: [],
  causes: IN_DRILLS,
  explanations: IN_BOTH,

  // These judge the cluster, or say how to repair it.
  verdicts: IN_BOTH,
  notices: IN_BOTH,
  box: IN_BOTH,
  steps: IN_BOTH,
  remedy: IN_DRILLS,
  rehearsal: IN_DRILLS,
  liveCard: IN_DRILLS,
  explainedObject: IN_DRILLS,
  componentStates: IN_DRILLS,
  requestPath: IN_DRILLS,
  // A warning about the application names the cause of a drill, but an error in the text doesn't.
  warnings: IN_DRILLS,

  // These tell what will happen, which is what a question asks.
  effectsOfApply: IN_BOTH,
  draft: IN_BOTH,
  schedulerQueue: IN_QUESTIONS,
  requestAnswer: IN_QUESTIONS,
  marksInLessonFiles: IN_QUESTIONS,
} as const satisfies Record<string, readonly Hidden[]>;

export type SecretPart = keyof typeof HIDDEN_IN;

export function isShown(part: SecretPart, hidden: Hidden): boolean {
  const situations: readonly Hidden[] = HIDDEN_IN[part];
  return !situations.includes(hidden);
}

// What happened to a request in each stage, stored with its span. Every request creates one of these. To save memory, it holds
// references to shared texts and builds sentences only when they are read.

export const STEPS = [
  'route',
  'authenticate',
  'authorise',
  'mutating admission',
  'schema and validation',
  'validating admission',
  'storage',
  'watch cache',
] as const;

export type StepName = (typeof STEPS)[number];

export interface PipelineStep {
  readonly step: string;
  readonly text: string;
}

export class ServeDetail {
  user = '';
  /** The pod whose token the request has. Empty for other requests. */
  pod = '';
  userAgent = '';
  /** The revision that the storage step wrote; 0 if it wrote nothing. */
  revision = 0;
  route = '';
  authenticate = '';
  authorise = '';
  'mutating admission' = '';
  'schema and validation' = '';
  'validating admission' = '';
  /** The key in etcd. */
  storage = '';
  'watch cache' = '';

  /** Annotations that admission plugins add for the audit log. Undefined if there are none. */
  auditAnnotations: Record<string, string> | undefined;

  annotate(key: string, value: string): void {
    (this.auditAnnotations ??= {})[key] = value;
  }

  pass(step: StepName, text: string): void {
    this[step] = text;
  }

  /** The stages that the request reached, in order, each with a short text. */
  get pipeline(): readonly PipelineStep[] {
    const passed: PipelineStep[] = [];
    for (const step of STEPS) {
      const text = this[step];
      if (text === '') continue;
      const stored = step === 'storage' && this.revision > 0;
      passed.push({ step, text: stored ? `${text}, revision ${this.revision}` : text });
      if (stored)
        passed.push({ step: 'watch cache', text: `revision ${this.revision} arrives through etcd's watch and is sent to watchers` });
    }
    return passed;
  }
}

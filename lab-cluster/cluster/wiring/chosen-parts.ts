// A control plane with only the parts that its user has chosen, as tests of operators need it.
import type { ServerSettings } from '../../components/apiserver/server-settings.ts';
import type { Controller } from '../../components/controllers/define-controller.ts';

export interface ChosenParts {
  readonly settings: ServerSettings;
  /** The PEM certificates of --client-ca-file. */
  readonly clientAuthority: string;
  readonly controllers: readonly Controller[];
  readonly hasScheduler: boolean;
}

/** Without a choice, every program runs. */
export function isChosen(parts: ChosenParts | undefined, program: string): boolean {
  if (parts === undefined) return true;
  if (program === 'kube-scheduler') return parts.hasScheduler;
  return program !== 'kube-controller-manager' || parts.controllers.length > 0;
}

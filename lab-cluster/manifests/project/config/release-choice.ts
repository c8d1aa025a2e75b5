// Decides which Kubernetes a project is read for: the request's, or else the config's, or else the caller's usual one.
import {
  choiceIn,
  chosenRelease,
  gateMistake,
  GROUP_SWITCHES,
  type ReleaseChoice,
} from '../../../api/shared/releases/choice.ts';
import { RELEASES } from '../../../api/shared/releases/release.ts';
import type { ProjectRequest } from '../project-types.ts';

/**
 * A config that names no version is read for several, so its gates only have to fit one. The sentence is about the
 * newest.
 */
export function configuredGateMistake(config: ReleaseChoice): string | undefined {
  const versions = config.kubernetes === undefined ? RELEASES.map(({ minor }) => minor) : [config.kubernetes];
  const mistakes = versions.map((kubernetes) => gateMistake(chosenRelease({ ...config, kubernetes })));
  return mistakes.includes(undefined) ? undefined : mistakes.at(-1);
}

export function releaseChoiceFor(request: Omit<ProjectRequest, 'paths'>, config: ReleaseChoice): ReleaseChoice {
  const usual = (request.kubernetes ?? config.kubernetes) === undefined ? request.usual : undefined;
  const { featureGates, ...version } = choiceIn({ ...usual, ...choiceIn(config), ...choiceIn(request) });
  if (featureGates === undefined || request.featureGates !== undefined) return choiceIn({ ...version, featureGates });
  // The config's gates may be locked or gone in the next version, and a check for that version must still run.
  const { gates } = chosenRelease(version);
  const fits = ([name]: readonly [string, boolean]): boolean =>
    gates.get(name)?.isLocked === false || GROUP_SWITCHES.includes(name);
  return { ...version, featureGates: Object.fromEntries(Object.entries(featureGates).filter(fits)) };
}

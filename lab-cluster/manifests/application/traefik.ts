// Says whether Traefik serves an Ingress, and with which options.
import type { IngressClass } from '../../api/networking/ingress-class/kind.ts';
import { DEFAULT_CLASS_ANNOTATION, hintedController, TRAEFIK } from '../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import { parseLabelSelector } from '../../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements } from '../../api/shared/selectors/selector.ts';
import { routerSettingsOf, usedEntryPoints } from '../../unix/servers/traefik/rules/annotations.ts';
import { isOfOwnClass } from '../../unix/servers/traefik/rules/classes.ts';
import { configurationPaths, optionValuesOf } from '../../unix/servers/traefik/rules/configuration.ts';
import { type TraefikOptions, traefikOptionsOf, valuesOfFlags } from '../../unix/servers/traefik/rules/options.ts';
import { settingsOf } from './container-settings.ts';
import { servingController, workloadsOfController } from './ingress-controller.ts';
import type { Surroundings } from './surroundings.ts';

export interface TraefikInstallation {
  readonly options: TraefikOptions;
  /** Undefined if the objects have none. The options are then those of the public chart. */
  readonly workload?: KubeObject;
  /** Nothing in the files asks for Traefik, and kubelab has chosen it as a stand-in. */
  readonly isGuessed?: boolean;
  /** The part of its options that makes it ignore the Ingress. */
  readonly excludedBy?: 'provider' | 'namespaces' | 'labelSelector' | 'ingressClass' | undefined;
}

const CHART_OPTIONS = traefikOptionsOf(
  valuesOfFlags([
    '--entrypoints.web.address=:8000',
    '--entrypoints.websecure.address=:8443',
    '--entrypoints.websecure.http.tls',
    '--providers.kubernetesingress.allowemptyservices',
  ]),
);

export function usesEntryPointOfChart({ metadata }: Ingress): boolean {
  return usedEntryPoints(routerSettingsOf(metadata.annotations), CHART_OPTIONS.entryPoints).length > 0;
}

/** Undefined if another controller serves the Ingress, or nothing shows which one does. */
export function traefikOf(ingress: Ingress, around: Surroundings): TraefikInstallation | undefined {
  if (servingController(ingress, around) !== TRAEFIK) return undefined;
  const all = around
    .index(installations)
    .map((each) => ({ ...each, excludedBy: exclusionOf(ingress, each.options, around) }));
  const found = all.find(({ excludedBy }) => excludedBy === undefined) ?? all[0] ?? { options: CHART_OPTIONS };
  const [own] = around.named({ kind: 'IngressClass', name: ingress.spec.ingressClassName ?? '' });
  return {
    ...found,
    isGuessed: own !== undefined && standInTexts(own).length > 0 && hintedController(ingress) === undefined,
  };
}

function installations(around: Surroundings): readonly TraefikInstallation[] {
  return workloadsOfController(TRAEFIK, around).flatMap((workload) => {
    const placed = workload.containers.find(({ container }) => TRAEFIK.image.test(container.image ?? ''));
    if (placed === undefined) return [];
    const { words, variables, files } = settingsOf(workload, placed, around);
    const argv = words.map(({ text }) => text);
    const paths = configurationPaths(argv);
    const isMounted = placed.container.volumeMounts?.some(({ mountPath }) =>
      paths.some((path) => path.startsWith(mountPath)),
    );
    const file = paths.map((path) => files.get(path)).find((each) => each !== undefined);
    // The options may be in a file that the objects don't show.
    if (isMounted && (file?.source === undefined || standInTexts(file.source.object).length > 0)) return [];
    const values = optionValuesOf({
      argv,
      variables: new Map([...variables].map(([name, { text }]) => [name, text])),
      readFile: (path) => files.get(path)?.text,
    });
    return typeof values === 'string' ? [] : { options: traefikOptionsOf(values), workload: workload.object };
  });
}

function exclusionOf(
  ingress: Ingress,
  { ingress: options }: TraefikOptions,
  around: Surroundings,
): TraefikInstallation['excludedBy'] {
  if (options === undefined) return 'provider';
  const { namespace, labels, uid } = ingress.metadata;
  if (namespace !== undefined && options.namespaces.length > 0 && !options.namespaces.includes(namespace))
    return 'namespaces';
  const selector = parseLabelSelector(options.labelSelector);
  if (selector.ok && !matchesRequirements(selector.value, labels)) return 'labelSelector';
  const classes = around.ofKind<IngressClass>('IngressClass');
  // The API server writes the default class into a new Ingress.
  const standard =
    uid === undefined
      ? classes.find(({ metadata }) => metadata.annotations?.[DEFAULT_CLASS_ANNOTATION] === 'true')
      : undefined;
  const { ingressClassName = standard?.metadata.name } = ingress.spec;
  // The link to the class reports one that is missing.
  const isMissing =
    ingressClassName !== undefined && !classes.some(({ metadata }) => metadata.name === ingressClassName);
  return isMissing || isOfOwnClass({ ...ingress, spec: { ingressClassName } }, classes, options)
    ? undefined
    : 'ingressClass';
}

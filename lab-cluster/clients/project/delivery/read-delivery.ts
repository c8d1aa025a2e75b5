// Reads the options of an Application, a Kustomization or a HelmRelease.
import { parseDurationMs } from '../../../base/text/duration.ts';
import { stringAt, valueAt } from '../../kubectl/values.ts';
import type { Declared } from '../gitops/declared.ts';
import type { Delivery, DeliveryOptions, Target, Unit, UnmodelledOption } from './delivery-types.ts';
import { KNOWN_SYNC_OPTION, optionsOf } from './object-options.ts';
import { rulesOf } from './tool-rules.ts';

type Read = Pick<Delivery, 'tool' | 'options' | 'unmodelled' | 'isPruned'>;

/** The fields that are modelled here or by the reader of the files, or that change no object. Any other one is not modelled. */
const KNOWN_FIELDS = {
  Application: { 'spec.syncPolicy': 'automated syncOptions retry managedNamespaceMetadata' },
  Kustomization: {
    spec: `commonMetadata dependsOn decryption interval retryInterval kubeConfig path postBuild prune deletionPolicy healthChecks namePrefix
      nameSuffix patches images serviceAccountName sourceRef suspend targetNamespace timeout force wait buildMetadata components
      ignoreMissingComponents healthCheckExprs ignore validation`,
  },
  HelmRelease: {
    spec: `chart chartRef interval kubeConfig suspend releaseName targetNamespace storageNamespace dependsOn timeout maxHistory
      serviceAccountName persistentClient driftDetection install upgrade test rollback uninstall valuesFrom values commonMetadata
      postRenderStrategy waitStrategy healthCheckExprs`,
    'spec.upgrade': `timeout strategy remediation disableTakeOwnership disableWait disableWaitForJobs disableHooks disableOpenAPIValidation
      disableSchemaValidation force preserveValues cleanupOnFail crds serverSideApply chartNameChangeStrategy`,
  },
} as const;

const PROPAGATIONS = ['Background', 'Foreground', 'Orphan'] as const;

/** `parent` is the delivery of the part that has the object. */
export function readDelivery(object: Declared, parent: Delivery | undefined): Delivery {
  const kind = object.kind === 'Application' || object.kind === 'HelmRelease' ? object.kind : 'Kustomization';
  const unit = { kind, name: object.name, namespace: object.text('metadata', 'namespace') } as const;
  const read = { Application: application, Kustomization: kustomization, HelmRelease: helmRelease }[kind](object, unit);
  const unknown = Object.entries(KNOWN_FIELDS[kind]).flatMap(([path, known]) =>
    Object.entries(object.at(...path.split('.')) ?? {})
      .filter(([field, value]) => !known.split(/\s+/).includes(field) && !/^(?:null|false|\[\]|\{\})$/.test(JSON.stringify(value)))
      .map(([field]) => ({ name: `${path}.${field}`, place: object.placeOf(...path.split('.'), field) })),
  );
  const delivery = { ...read, unit, parent, unmodelled: [...read.unmodelled, ...unknown] };
  const owner = parent ?? { ...delivery, tool: kind === 'Application' ? 'argocd' : 'flux', options: {} };
  return {
    ...(optionsOf(object.value, rulesOf(owner)).stopsPruning !== undefined && { isPruned: false }),
    ...delivery,
    // Few callers need it, and it parses the file.
    get place() {
      return object.placeOf('metadata', 'name');
    },
  };
}

function application(object: Declared): Read {
  const policy = ['spec', 'syncPolicy'];
  const syncOptions = object.list(...policy, 'syncOptions').map(String);
  const has = (option: string): boolean => syncOptions.includes(option);
  const { generator } = object;
  const ignored = object.list('spec', 'ignoreDifferences').map(targetOf);
  const unmodelled = syncOptions.flatMap((name, index): readonly UnmodelledOption[] => {
    const option = (): UnmodelledOption => ({ name, place: object.placeOf(...policy, 'syncOptions', index) });
    if (!KNOWN_SYNC_OPTION.test(name) || name === 'Force=true') return [option()];
    return ignored.length > 0 && /^(?:RespectIgnoreDifferences|ApplyOutOfSyncOnly)=true$/.test(name)
      ? [{ ...option(), targets: ignored }]
      : [];
  });
  const hasFinalizer = object
    .list('metadata', 'finalizers')
    .some((name) => String(name).startsWith('resources-finalizer.argocd.argoproj.io'));
  const options: DeliveryOptions = {
    syncOptions,
    prunes: object.at(...policy, 'automated', 'prune') === true && object.at(...policy, 'automated', 'enabled') !== false,
    allowsEmpty: object.at(...policy, 'automated', 'allowEmpty') === true,
    propagation: PROPAGATIONS.find((name) => has(`PrunePropagationPolicy=${name.toLowerCase()}`)) ?? 'Foreground',
    cascades: hasFinalizer || (generator !== undefined && generator.at(...policy, 'preserveResourcesOnDeletion') !== true),
    isSuspended: object.text('metadata', 'annotations', 'argocd.argoproj.io/skip-reconcile') === 'true',
    skipsUnchanged: has('ApplyOutOfSyncOnly=true'),
    adopts: !has('FailOnSharedResource=true'),
    ...([object.at('spec', 'source'), ...object.list('spec', 'sources')].some((each) => valueAt(each, ['helm', 'skipCrds']) === true) && {
      crds: 'skip',
      installsCrds: false,
    }),
  };
  const isPruned = !/^create-(?:only|update)$/.test(generator?.text(...policy, 'applicationsSync') ?? '');
  return { tool: 'argocd', options, unmodelled, ...(generator && { isPruned }) };
}

function kustomization(object: Declared, unit: Unit): Read {
  const prunes = object.at('spec', 'prune') === true;
  const policy = object.text('spec', 'deletionPolicy') ?? 'MirrorPrune';
  const healthChecks = object.at('spec', 'wait') === true ? [] : object.list('spec', 'healthChecks').map(targetOf);
  const targets = object.list('spec', 'ignore').map((rule) => targetOf(valueAt(rule, ['target'])));
  const options: DeliveryOptions = {
    ...ofFlux(object, unit),
    prunes,
    cascades: policy === 'MirrorPrune' ? prunes : policy !== 'Orphan',
    forces: object.at('spec', 'force') === true,
    waits: object.at('spec', 'wait') === true || healthChecks.length > 0,
    healthChecks,
    timeoutMs: Math.max(30_000, durationAt(object, 'timeout') ?? (durationAt(object, 'interval') ?? 0) - 30_000),
  };
  const unmodelled = targets.length === 0 ? [] : [{ name: 'spec.ignore', place: object.placeOf('spec', 'ignore'), targets }];
  return { tool: 'flux', options, unmodelled };
}

function helmRelease(object: Declared, unit: Unit): Read {
  const upgrade = (...path: readonly string[]): unknown => object.at('spec', 'upgrade', ...path);
  const method = upgrade('serverSideApply');
  const patches = method === 'disabled' || (method !== 'enabled' && object.at('spec', 'install', 'serverSideApply') === false);
  const remediates =
    upgrade('strategy', 'name') !== 'RetryOnFailure' &&
    (upgrade('remediation', 'remediateLastFailure') ?? Number(upgrade('remediation', 'retries') ?? 0) !== 0);
  const remedy = upgrade('remediation', 'strategy') === 'uninstall' ? 'uninstall' : 'roll back';
  const timeoutMs = durationAt(object, 'upgrade', 'timeout') ?? durationAt(object, 'timeout');
  const options: DeliveryOptions = {
    ...ofFlux(object, unit),
    ...(method === 'enabled' && { write: 'server' }),
    ...(patches && { write: upgrade('force') === true ? 'replace' : 'patch' }),
    ...(timeoutMs !== undefined && { timeoutMs }),
    adopts: upgrade('disableTakeOwnership') !== true,
    waits: upgrade('disableWait') !== true,
    waitsForJobs: upgrade('disableWaitForJobs') !== true,
    runsHooks: upgrade('disableHooks') !== true,
    oldValues: upgrade('preserveValues') === true ? 'reuse' : 'reset',
    crds: upgrade('crds') === 'CreateReplace' ? 'update' : upgrade('crds') === 'Create' ? 'create' : 'skip',
    installsCrds: object.at('spec', 'install', 'crds') !== 'Skip' && object.at('spec', 'install', 'skipCRDs') !== true,
    onFailure: remediates ? remedy : upgrade('cleanupOnFail') === true ? 'clean up' : 'stay',
    reinstallsOtherChart: upgrade('chartNameChangeStrategy') !== 'InPlaceUpdate',
    storageNamespace: object.text('spec', 'storageNamespace') ?? unit.namespace ?? '',
  };
  const propagation = ['spec', 'uninstall', 'deletionPropagation'];
  const unmodelled = object.at(...propagation) === 'orphan' ? [{ name: propagation.join('.'), place: object.placeOf(...propagation) }] : [];
  return { tool: 'flux-helm', options, unmodelled };
}

function ofFlux(object: Declared, { kind, namespace }: Unit): DeliveryOptions {
  const dependsOn = object
    .list('spec', 'dependsOn')
    .map((entry) => ({ kind, name: stringAt(entry, 'name') ?? '', namespace: stringAt(entry, 'namespace') ?? namespace }));
  return { isSuspended: object.at('spec', 'suspend') === true, dependsOn };
}

/** Simplified: a pattern matches everything. */
function targetOf(entry: unknown): Target {
  const literal = (field: string): string | undefined => /^[\w.:-]+$/.exec(stringAt(entry, field) ?? '')?.[0];
  return { kind: literal('kind'), name: literal('name') };
}

function durationAt(object: Declared, ...path: readonly string[]): number | undefined {
  const ms = parseDurationMs(object.text('spec', ...path) ?? '');
  return typeof ms === 'number' ? ms : undefined;
}

// Reads the options of an Application, a Kustomization or a HelmRelease.
import { parseDurationMs } from '../../../base/text/duration.ts';
import { kindsWithPods } from '../../application/workload.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { Declared } from '../gitops/declared.ts';
import type { Delivery, DeliveryOptions, Target, Unit, UnmodelledOption } from './delivery-types.ts';
import { ignoredFieldsOf } from './ignored-fields.ts';
import { optionsOf, withCommonMetadata } from './object-options.ts';
import { rulesOf } from './tool-rules.ts';

type Read = Pick<Delivery, 'tool' | 'options' | 'unmodelled' | 'generator'>;

/**
 * The fields that are modelled here or by the reader of the files, or that change no object. Any other one is not
 * modelled.
 */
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

const FINALIZER = 'resources-finalizer.argocd.argoproj.io';
const PROPAGATIONS = ['Background', 'Foreground', 'Orphan'] as const;

/**
 * `parent` is the delivery of the part that has the object. `ofContent` are the options that the reader of its files
 * does not model.
 */
export function readDelivery(
  object: Declared,
  parent: Delivery | undefined,
  ofContent: Delivery['unmodelled'] = [],
): Delivery {
  const kind = object.kind === 'Application' || object.kind === 'HelmRelease' ? object.kind : 'Kustomization';
  const unit = {
    kind,
    name: object.name,
    namespace: object.text('metadata', 'namespace'),
    ...(object.generator && { set: object.generator.name }),
  } as const;
  const read = { Application: application, Kustomization: kustomization, HelmRelease: helmRelease }[kind](object, unit);
  const unknown = Object.entries(KNOWN_FIELDS[kind]).flatMap(([path, known]) =>
    object.unknownOptions(path.split('.'), known),
  );
  const conditions = object
    .list('spec', 'dependsOn')
    .flatMap((_, index) => object.unknownOptions(['spec', 'dependsOn', index], 'name namespace'));
  const delivery = { ...read, unit, parent, unmodelled: [...read.unmodelled, ...unknown, ...conditions, ...ofContent] };
  const owner = parent ?? { ...delivery, tool: kind === 'Application' ? 'argocd' : 'flux', options: {} };
  const rules = rulesOf(owner);
  const { stopsPruning, stopsCascade } = optionsOf(
    withCommonMetadata((object.generator ?? object).value, rules),
    rules,
  );
  return {
    ...delivery,
    resists: { pruning: stopsPruning !== undefined, cascade: stopsCascade !== undefined },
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
  // Argo CD looks for the options that it knows, so any other one does nothing.
  const unmodelled: UnmodelledOption[] = has('Force=true')
    ? [{ name: 'Force=true', place: object.placeOf(...policy, 'syncOptions', syncOptions.indexOf('Force=true')) }]
    : [];
  const labels = [...policy, 'managedNamespaceMetadata', 'labels'];
  if (
    has('CreateNamespace=true') &&
    (object.text(...labels, 'pod-security.kubernetes.io/enforce') ?? 'privileged') !== 'privileged'
  )
    unmodelled.push({ ...object.option(...labels), targets: kindsWithPods.map((kind) => ({ kind })) });
  const finalizers = object.list('metadata', 'finalizers').map(String);
  if (
    generator !== undefined &&
    finalizers.length === 0 &&
    generator.at(...policy, 'preserveResourcesOnDeletion') !== true
  )
    finalizers.push(FINALIZER);
  const options: DeliveryOptions = {
    syncOptions,
    ignoredFields: object.list('spec', 'ignoreDifferences').flatMap(ignoredFieldsOf),
    keepsIgnoredFields: has('RespectIgnoreDifferences=true'),
    prunes:
      object.at(...policy, 'automated', 'prune') === true && object.at(...policy, 'automated', 'enabled') !== false,
    allowsEmpty: object.at(...policy, 'automated', 'allowEmpty') === true,
    propagation: PROPAGATIONS.find((name) => has(`PrunePropagationPolicy=${name.toLowerCase()}`)) ?? 'Foreground',
    cascades: finalizers.some((name) => name.startsWith(FINALIZER)),
    byAction: { delete: { propagation: finalizers.includes(`${FINALIZER}/background`) ? 'Background' : 'Foreground' } },
    isSuspended: object.text('metadata', 'annotations', 'argocd.argoproj.io/skip-reconcile') === 'true',
    skipsUnchanged: has('ApplyOutOfSyncOnly=true'),
    adopts: !has('FailOnSharedResource=true'),
    ...([object.at('spec', 'source'), ...object.list('spec', 'sources')].some(
      (each) => valueAt(each, ['helm', 'skipCrds']) === true,
    ) && {
      crds: 'skip',
      installsCrds: false,
    }),
  };
  const prunes = !/^create-(?:only|update)$/.test(generator?.text(...policy, 'applicationsSync') ?? '');
  return { tool: 'argocd', options, unmodelled, generator: generator && { name: generator.name, prunes } };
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
  const unmodelled = targets.length === 0 ? [] : [{ ...object.option('spec', 'ignore'), targets }];
  return { tool: 'flux', options, unmodelled };
}

function helmRelease(object: Declared, unit: Unit): Read {
  const upgrade = (...path: readonly string[]): unknown => object.at('spec', 'upgrade', ...path);
  const install = (field: string): unknown => object.at('spec', 'install', field);
  const method = upgrade('serverSideApply');
  const patches = method === 'disabled' || (method !== 'enabled' && install('serverSideApply') === false);
  const retries = Number(upgrade('remediation', 'retries') ?? 0);
  const remedy = upgrade('remediation', 'strategy') === 'uninstall' ? 'uninstall' : 'roll back';
  // The last attempt undoes an earlier rollback, but not an uninstallation.
  const remediates =
    upgrade('strategy', 'name') !== 'RetryOnFailure' &&
    ((remedy === 'uninstall' && retries !== 0) || (upgrade('remediation', 'remediateLastFailure') ?? retries !== 0));
  const options: DeliveryOptions = {
    ...ofFlux(object, unit),
    ...(method === 'enabled' && { write: 'server' }),
    ...(patches && { write: upgrade('force') === true ? 'replace' : 'patch' }),
    ...helmAction(object, 'upgrade'),
    byAction: {
      install: {
        ...helmAction(object, 'install'),
        write: install('serverSideApply') === false ? 'patch' : 'server',
        crds: install('crds') === 'CreateReplace' ? 'update' : 'skip',
      },
      rollback: helmAction(object, 'rollback'),
      delete: helmAction(object, 'uninstall'),
    },
    needsNewInputs: object.at('spec', 'chart', 'spec', 'reconcileStrategy') !== 'Revision',
    oldValues: upgrade('preserveValues') === true ? 'reuse' : 'reset',
    crds: upgrade('crds') === 'CreateReplace' ? 'update' : upgrade('crds') === 'Skip' ? 'skip' : 'create',
    installsCrds: install('crds') !== 'Skip',
    onFailure: remediates ? remedy : upgrade('cleanupOnFail') === true ? 'clean up' : 'stay',
    reinstallsOtherChart: upgrade('chartNameChangeStrategy') !== 'InPlaceUpdate',
    storageNamespace: object.text('spec', 'storageNamespace') ?? unit.namespace ?? '',
  };
  const propagation = ['spec', 'uninstall', 'deletionPropagation'];
  const unmodelled = object.at(...propagation) === 'orphan' ? [object.option(...propagation)] : [];
  return { tool: 'flux-helm', options, unmodelled };
}

function helmAction(object: Declared, action: string): DeliveryOptions {
  const isOn = (name: string): boolean => object.at('spec', action, `disable${name}`) !== true;
  return {
    timeoutMs: durationAt(object, action, 'timeout') ?? durationAt(object, 'timeout') ?? 300_000,
    adopts: isOn('TakeOwnership'),
    waits: isOn('Wait'),
    waitsForJobs: isOn('WaitForJobs'),
    runsHooks: isOn('Hooks'),
  };
}

function ofFlux(object: Declared, { kind, namespace }: Unit): DeliveryOptions {
  const dependsOn = object.list('spec', 'dependsOn').map((entry) => ({
    kind,
    name: stringAt(entry, 'name') ?? '',
    namespace: stringAt(entry, 'namespace') ?? namespace,
  }));
  const [labels, annotations] = ['labels', 'annotations'].map((field) => object.at('spec', 'commonMetadata', field));
  return { isSuspended: object.at('spec', 'suspend') === true, dependsOn, commonMetadata: { labels, annotations } };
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

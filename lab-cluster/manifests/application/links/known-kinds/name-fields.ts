// The fields of common custom kinds that name another object. The model, completion and Go to Definition read this one
// table.
import { groupOf } from '../../../../api/custom/catalog-for.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { stringAt } from '../../../../clients/kubectl/values.ts';

/**
 * `field` is below `spec`, without the indexes of lists. A field `kind` beside it chooses among `kinds`, and the first
 * is the default.
 */
type NameField = readonly [field: string, ...kinds: string[]];

const inGroup = (group: string, ...kinds: readonly string[]): string[] => kinds.map((kind) => `${kind}.${group}`);
const SOURCES = inGroup(
  'source.toolkit.fluxcd.io',
  'GitRepository',
  'HelmRepository',
  'OCIRepository',
  'HelmChart',
  'Bucket',
);
const STORES = inGroup('external-secrets.io', 'SecretStore', 'ClusterSecretStore');
const AUTHENTICATION: NameField = [
  'triggers.authenticationRef.name',
  ...inGroup('keda.sh', 'TriggerAuthentication', 'ClusterTriggerAuthentication'),
];
const ROLLOUT_SERVICES = ['blueGreen.active', 'blueGreen.preview', 'canary.stable', 'canary.canary'];
const ANALYSES = [
  'blueGreen.prePromotionAnalysis',
  'blueGreen.postPromotionAnalysis',
  'canary.analysis',
  'canary.steps.analysis',
];

const ofTraefik = (group: string): Record<string, readonly NameField[]> => ({
  [`IngressRoute.${group}`]: [
    ['routes.services.name', 'Service', `TraefikService.${group}`],
    ['routes.middlewares.name', `Middleware.${group}`],
    ['tls.secretName', 'Secret'],
  ],
  [`IngressRouteTCP.${group}`]: [['routes.services.name', 'Service']],
  [`IngressRouteUDP.${group}`]: [['routes.services.name', 'Service']],
  [`Middleware.${group}`]: [
    ['chain.middlewares.name', `Middleware.${group}`],
    ['basicAuth.secret', 'Secret'],
  ],
});

const NAME_FIELDS: Readonly<Record<string, readonly NameField[]>> = {
  'Certificate.cert-manager.io': [['issuerRef.name', ...inGroup('cert-manager.io', 'Issuer', 'ClusterIssuer')]],
  'Issuer.cert-manager.io': [['ca.secretName', 'Secret']],
  'Application.argoproj.io': [['project', 'AppProject.argoproj.io']],
  'Rollout.argoproj.io': [
    ['workloadRef.name', 'Deployment'],
    ...ROLLOUT_SERVICES.map((role): NameField => [`strategy.${role}Service`, 'Service']),
    ...ANALYSES.map((at): NameField => [`strategy.${at}.templates.templateName`, 'AnalysisTemplate.argoproj.io']),
  ],
  'Workflow.argoproj.io': [['workflowTemplateRef.name', 'WorkflowTemplate.argoproj.io']],
  'CronWorkflow.argoproj.io': [['workflowSpec.workflowTemplateRef.name', 'WorkflowTemplate.argoproj.io']],
  'Kustomization.kustomize.toolkit.fluxcd.io': [
    ['sourceRef.name', ...SOURCES],
    ['dependsOn.name', 'Kustomization.kustomize.toolkit.fluxcd.io'],
    ['postBuild.substituteFrom.name', 'ConfigMap', 'Secret'],
  ],
  'HelmRelease.helm.toolkit.fluxcd.io': [
    ['chart.spec.sourceRef.name', ...SOURCES],
    ['chartRef.name', ...SOURCES],
    ['dependsOn.name', 'HelmRelease.helm.toolkit.fluxcd.io'],
    ['valuesFrom.name', 'ConfigMap', 'Secret'],
  ],
  'ImagePolicy.image.toolkit.fluxcd.io': [['imageRepositoryRef.name', 'ImageRepository.image.toolkit.fluxcd.io']],
  'Alert.notification.toolkit.fluxcd.io': [['providerRef.name', 'Provider.notification.toolkit.fluxcd.io']],
  'ExternalSecret.external-secrets.io': [['secretStoreRef.name', ...STORES]],
  'PushSecret.external-secrets.io': [['secretStoreRefs.name', ...STORES]],
  'VirtualService.networking.istio.io': [
    ['gateways', 'Gateway.networking.istio.io'],
    ...['http', 'tcp', 'tls'].map((protocol): NameField => [`${protocol}.route.destination.host`, 'Service']),
  ],
  'DestinationRule.networking.istio.io': [['host', 'Service']],
  ...ofTraefik('traefik.io'),
  ...ofTraefik('traefik.containo.us'),
  'ScaledObject.keda.sh': [['scaleTargetRef.name', 'Deployment', 'StatefulSet', 'Rollout.argoproj.io'], AUTHENTICATION],
  'ScaledJob.keda.sh': [AUTHENTICATION],
  'TriggerAuthentication.keda.sh': [['secretTargetRef.name', 'Secret']],
};

export const kindsWithNameFields = Object.keys(NAME_FIELDS);

/** The paths at which the object has such a name. Its fields can have any type. */
export function namePathsOf(object: unknown): readonly Path[] {
  const below = (path: Path, [step, ...rest]: readonly string[]): readonly Path[] => {
    const value = valueAt(object, path);
    if (Array.isArray(value))
      return value.flatMap((_, index) => below([...path, index], step === undefined ? [] : [step, ...rest]));
    if (step === undefined) return typeof value === 'string' ? [path] : [];
    return below([...path, step], rest);
  };
  return fieldsOf(object).flatMap(([field]) => below(['spec'], field.split('.')));
}

/**
 * The kind that the field names, followed by the others that it could name. A custom kind is written
 * `Issuer.cert-manager.io`.
 */
export function kindsNamedAt(object: unknown, path: Path): readonly string[] {
  const dotted = path.filter((step) => typeof step === 'string').join('.');
  const [, ...kinds] = fieldsOf(object).find(([field]) => `spec.${field}` === dotted) ?? [];
  const holder = valueAt(object, path.slice(0, -1));
  if (valueAt(holder, ['clusterScope']) === true) return kinds.map((kind) => `Cluster${kind}`);
  const [written, group] = [stringAt(holder, 'kind'), stringAt(holder, 'group')];
  const named = kinds.find(
    (kind) => (!written || plainKind(kind) === written) && (!group || kind.endsWith(`.${group}`)),
  );
  return named === undefined ? [] : [...new Set([named, ...kinds])];
}

export function plainKind(kind: string): string {
  return kind.replace(/\..*/, '');
}

function fieldsOf(object: unknown): readonly NameField[] {
  return NAME_FIELDS[`${stringAt(object, 'kind')}.${groupOf(stringAt(object, 'apiVersion') ?? '')}`] ?? [];
}

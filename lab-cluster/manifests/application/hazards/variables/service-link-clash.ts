// Each Service gives the pods of its namespace a variable such as REDIS_PORT=tcp://10.0.0.7:6379. A program may expect
// a number there.
import type { Service } from '../../../../api/core/service/types.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { settingsOf } from '../../container-settings.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { PlacedContainer } from '../../workload.ts';
import { commandLinesOf } from '../reading/command-lines.ts';
import { imageOf } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';
import { referencesIn } from '../../../../api/core/pod/variables/expansion.ts';

/** Programs that read such a variable, by the end of their image's name. */
const READERS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/confluentinc\/cp-(?:kafka|server)$|wurstmeister\/kafka$/, ['KAFKA_PORT']],
  [/confluentinc\/cp-schema-registry$/, ['SCHEMA_REGISTRY_PORT']],
  [/confluentinc\/cp-kafka-rest$/, ['KAFKA_REST_PORT']],
  [/(?:^|\/)neo4j$/, ['NEO4J_PORT']],
  [/osixia\/openldap$/, ['LDAP_PORT', 'LDAPS_PORT']],
  [/(?:^|\/)solr$/, ['SOLR_PORT']],
  [/\/verdaccio$/, ['VERDACCIO_PORT']],
  [/\/redis-commander$/, ['REDIS_PORT']],
  [/redislabs\/redisinsight$/, ['REDISINSIGHT_PORT']],
  [/(?:^|\/)jupyter\/[\w-]+-notebook$/, ['JUPYTER_PORT']],
  [/\/invidious$/, ['INVIDIOUS_PORT']],
  [/vabene1111\/recipes$/, ['TANDOOR_PORT']],
  [/\/n8n$/, ['N8N_PORT']],
  [/\/paperless-ngx$/, ['PAPERLESS_PORT']],
  [/\/immich-server$/, ['IMMICH_PORT', 'REDIS_PORT', 'DB_PORT']],
  [/\/searxng$/, ['SEARXNG_PORT']],
  [/\/authelia$/, ['AUTHELIA_PORT']],
  [/\/uptime-kuma$/, ['UPTIME_KUMA_PORT']],
  [/\/flower$/, ['FLOWER_PORT']],
  [/\/superset$/, ['SUPERSET_PORT']],
  [/\/vllm-openai$/, ['VLLM_PORT']],
  [/\/phoenix$/, ['PHOENIX_PORT']],
  [/\/gotenberg$/, ['API_PORT']],
  [/(?:^|\/)kibana$/, ['SERVER_PORT']],
  [/(?:^|\/)phpmyadmin$/, ['PMA_PORT']],
  [/jboss\/keycloak$/, ['DB_PORT', 'POSTGRES_PORT', 'MYSQL_PORT']],
  [/\/jenkins\/inbound-agent$|^jenkins\/jenkins$/, ['JENKINS_AGENT_PORT']],
];

const causes = defineWording({
  variableClash: ({
    variable,
    name,
    placed,
    path,
  }: {
    variable: string;
    name: string;
    placed: PlacedContainer;
    path: Path;
  }) => ({
    state: `gets a wrong ${variable}`,
    because: `Service ${name} makes Kubernetes set ${variable} to tcp://ADDRESS:PORT, and container ${placed.container.name} reads that variable as a setting`,
    repair: {
      ...safe('Set enableServiceLinks to false'),
      edits: [{ op: 'set', path: [...path, 'spec', 'enableServiceLinks'], value: false }],
    },
  }),
});

export const serviceLinkClash = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const { object, spec, path } = workload;
    const { env = [], envFrom = [] } = placed.container;
    if (spec.enableServiceLinks === false) return;
    const { name: image } = imageOf(placed.container, around);
    const lines = commandLinesOf(placed);
    const texts = [
      ...lines.flatMap(({ words }) => words.map(({ text }) => text)),
      ...env.map(({ value = '' }) => value),
    ];
    const inScripts = lines.flatMap(({ script }) =>
      [...(script?.parameters ?? [])].filter((name) => !script?.changed.has(name)),
    );
    const own = [...texts.flatMap(referencesIn), ...inScripts].filter((name) => name.endsWith('_PORT'));
    const { namespace } = object.metadata;
    for (const variable of new Set([...(READERS.find(([pattern]) => pattern.test(image))?.[1] ?? []), ...own])) {
      const name = variable.slice(0, -'_PORT'.length).toLowerCase().replaceAll('_', '-');
      const services = around.named<Service>({ kind: 'Service', namespace, name });
      if (!services.some((one) => one.spec.clusterIP !== 'None' && one.spec.type !== 'ExternalName')) continue;
      const { variables, hasAllVariables } = settingsOf(workload, placed, around);
      if (
        (!hasAllVariables && envFrom.length > 0) ||
        variables.has(variable) ||
        env.some((one) => one.name === variable)
      )
        continue;
      yield {
        name: 'service-variable-clash',
        outcome: 'may-fail',
        path: [...placed.path, 'image'],
        ...causes.variableClash({ variable, name, placed, path }),
      };
    }
  }),
);

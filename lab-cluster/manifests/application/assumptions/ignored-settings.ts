// A known image runs a simulated program, which reads only some of the files and variables that the real one reads.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { metConditions } from '../../../components/node/images/conditions/met-conditions.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { hasBuiltInProgram } from '../../../components/node/images/built-in-program.ts';
import { type ContainerSettings, settingsOf } from '../container-settings.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { startFactsOf } from '../start-facts.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { definitionOf, mentions } from './known-image.ts';
import { unreadDirectives } from './unread-directives.ts';
import { uncheckedRedisFile, unreadFiles } from './unread-files.ts';
import { runtimeNeeds, untestedNeeds } from './untested-needs.ts';
import { settingsWithDockerfile } from '../dockerfile-settings.ts';
import { ownOptions } from './program-options.ts';
import { programAssumptions } from './wording/programs.ts';

/** What the real program reads, and the simulated one does not. */
interface Gaps {
  /** Matches the mount paths of configuration files. */
  readonly files?: RegExp;
  readonly variables?: RegExp;
}

const MYSQL: Gaps = {
  files: /^\/etc\/(?:mysql|my\.cnf)/,
  variables:
    /^(?:MARIADB|MYSQL)_(?:REPLICATION_|MASTER_|ROOT_HOST$|TCP_PORT$|ONETIME_|AUTO_UPGRADE$|\w*PASSWORD_HASH$)/,
};

/** By the server that an image file names. The other servers read all that users commonly set. */
const SERVERS: Readonly<Record<string, Gaps>> = {
  mysqld: MYSQL,
  mariadbd: MYSQL,
  postgres: { files: /^\/etc\/postgres|\.conf$/, variables: /^POSTGRES_INITDB_/ },
  mongod: { files: /^\/etc\/mongo|^\/docker-entrypoint-initdb/ },
  'rabbitmq-server': { files: /^\/etc\/rabbitmq/, variables: /^RABBITMQ_(?!DEFAULT_(?:USER|PASS)$)/ },
  etcd: { variables: /^ETCD_CONFIG_FILE$/ },
  nginx: { files: /^\/docker-entrypoint\.d/ },
  httpd: { files: /^\/usr\/local\/apache2\/conf|\.htaccess$/ },
  wordpress: {
    files: /^\/etc\/apache2(?!\/ports\.conf$)|^\/usr\/local\/etc\/php|wp-config|\.htaccess$/,
    variables: /^(?:WORDPRESS_CONFIG_EXTRA$|APACHE_)/,
  },
};

/** Bitnami's start scripts build clusters and configuration files from these. */
const BITNAMI: Gaps = {
  files: /^\/(?:opt\/)?bitnami\/.*(?:conf|etc(?!d))|server_blocks/,
  variables:
    /_(?:REPLICATION_MODE|REPLICA_SET_MODE|EXTRA_FLAGS|ENABLE_TLS|TLS_ENABLED|ENABLE_LDAP|DISABLE_COMMANDS|AUTHENTICATION_PLUGIN)$/,
};

const USUAL_CONFIGURATION = /conf|\/etc(?:\/|$)|\.(?:cfg|cnf|ini|toml|hcl|properties|xml|ya?ml)$/;

export const ignoredSettings = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    const workload = workloadOf(object);
    for (const placed of workload?.containers ?? []) {
      const { container, path } = placed;
      const image = definitionOf(container, around);
      if (workload === undefined || image === undefined) continue;
      const base = { name: 'ignored-setting', about: 'setting', object, path } as const;
      const options = hasBuiltInProgram(image) ? ownOptions(image, container) : undefined;
      if (options === undefined) {
        const demands = runtimeNeeds(container);
        if (demands.length > 0)
          yield { ...base, ...programAssumptions.untestedDemands({ image: container.image, demands }) };
        continue;
      }
      const gaps = gapsOf(image);
      const settings = settingsOf(workload, placed, around);
      const files = [
        ...unreadFiles(image, container, workload, gaps.files),
        ...uncheckedRedisFile(image, options, settings),
      ];
      const unread = {
        files,
        directives: [...new Set(unreadDirectives(image, options, settingsWithDockerfile(workload, placed, around)))],
        variables: [...new Set(unreadVariables(container, settings, gaps, image))],
      };
      const hasUnread = Object.values(unread).some(({ length }) => length > 0);
      const demands = untestedNeeds(image, container, workload);
      if ((!hasUnread && demands.length === 0) || endsAtStart(image, workload, placed, around)) continue;
      if (hasUnread) yield { ...base, ...programAssumptions.unreadSettings({ image: container.image, ...unread }) };
      if (demands.length > 0)
        yield { ...base, ...programAssumptions.untestedDemands({ image: container.image, demands }) };
    }
  },
});

/** Such a container shows its real failure, so nothing about it is assumed to work. */
function endsAtStart(...input: Parameters<typeof startFactsOf>): boolean {
  const facts = startFactsOf(...input);
  return (
    facts !== undefined &&
    [...metConditions(input[0], facts)].some(({ effect, isCertain }) => effect === 'exit' && isCertain)
  );
}

function gapsOf({ server, repository, configuredBy }: ImageDefinition): Gaps {
  if (server !== undefined) return /\/bitnami\w*\//.test(repository) ? BITNAMI : (SERVERS[server[0] ?? ''] ?? {});
  // Without a server, the image file is all that runs. Programs begin their variables with their name.
  const words = [repository.replace(/^.*\//, '').toUpperCase(), ...configuredBy.filter((by) => !by.startsWith('/'))];
  const prefixes = words.map((word) => word.replace(/[^A-Z].*$/, '')).filter((word) => word !== '');
  return { files: USUAL_CONFIGURATION, variables: new RegExp(`^(?:${[...prefixes, 'JAVA'].join('|')})_`) };
}

function unreadVariables(
  { env = [] }: Container,
  settings: ContainerSettings,
  { variables }: Gaps,
  image: ImageDefinition,
): readonly string[] {
  const names = [...env.map(({ name }) => name), ...settings.variables.keys()];
  // A start condition tests a variable only for some mistakes, so a server's gap stays one.
  return names.filter(
    (name) => variables?.test(name) === true && (image.server !== undefined || !mentions(image, name)),
  );
}

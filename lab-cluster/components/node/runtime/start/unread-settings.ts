// A known image runs a simulated program, which reads only some of the files and variables that the real one reads.
// This file names the others among those that a container gets.
import { isWithin } from '../../images/configured-by.ts';
import type { ImageDefinition } from '../../images/image-definition.ts';
import { mentions } from '../../images/mentions.ts';
import type { ContainerConfig, CriMount } from '../cri.ts';
import type { StartGap } from '../gap-types.ts';

/** What the real program reads, and the simulated one does not. */
interface Unread {
  /** Matches the mount paths of configuration files. */
  readonly files?: RegExp;
  readonly variables?: RegExp;
}

const MYSQL: Unread = {
  files: /^\/etc\/(?:mysql|my\.cnf)/,
  variables:
    /^(?:MARIADB|MYSQL)_(?:REPLICATION_|MASTER_|ROOT_HOST$|TCP_PORT$|ONETIME_|AUTO_UPGRADE$|\w*PASSWORD_HASH$)/,
};

/** By the server that an image file names. The other servers read all that users commonly set. */
const SERVERS: Readonly<Record<string, Unread>> = {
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
const BITNAMI: Unread = {
  files: /^\/(?:opt\/)?bitnami\/.*(?:conf|etc(?!d))|server_blocks/,
  variables:
    /_(?:REPLICATION_MODE|REPLICA_SET_MODE|EXTRA_FLAGS|ENABLE_TLS|TLS_ENABLED|ENABLE_LDAP|DISABLE_COMMANDS|AUTHENTICATION_PLUGIN)$/,
};

const USUAL_CONFIGURATION = /conf|\/etc(?:\/|$)|\.(?:cfg|cnf|ini|toml|hcl|properties|xml|ya?ml)$/;

export function* unreadSettings(image: ImageDefinition, config: ContainerConfig): Iterable<StartGap> {
  const { files, variables } = unreadBy(image);
  const paths = userFiles(image, config).filter((path) => files?.test(path) && !isReadByScript(image, path));
  if (paths.length > 0) yield { type: 'unread-files', paths };
  // A start condition tests a variable only for some mistakes, so a server's gap stays one.
  const names = (config.ownVariables ?? []).filter(
    (name) => variables?.test(name) === true && (image.server !== undefined || !mentions(image, name)),
  );
  if (names.length > 0) yield { type: 'unread-variables', names };
}

function isReadByScript({ routes }: ImageDefinition, path: string): boolean {
  return routes.some(({ script }) => script?.includes(path));
}

function unreadBy({ server, repository, configuredBy }: ImageDefinition): Unread {
  if (server !== undefined) return /\/bitnami\w*\//.test(repository) ? BITNAMI : (SERVERS[server[0] ?? ''] ?? {});
  // Without a server, the image file is all that runs. Programs begin their variables with their name.
  const words = [repository.replace(/^.*\//, '').toUpperCase(), ...configuredBy.filter((by) => !by.startsWith('/'))];
  const prefixes = words.map((word) => word.replace(/[^A-Z].*$/, '')).filter((word) => word !== '');
  return { files: USUAL_CONFIGURATION, variables: new RegExp(`^(?:${[...prefixes, 'JAVA'].join('|')})_`) };
}

/** The mounts that may bring a configuration, and the files that a Dockerfile has added. */
function userFiles({ built, configuredBy }: ImageDefinition, { mounts }: ContainerConfig): readonly string[] {
  const mayConfigure = ({ path, content }: CriMount): boolean =>
    content === undefined ? configuredBy.some((by) => isWithin(path, by)) : content !== 'scratch';
  const added = (built?.layers ?? [])
    .flatMap(({ entries }) => entries)
    .filter(({ type, path }) => type === 'file' && !mounts.some((mount) => isWithin(path, mount.path)));
  return [...new Set([...mounts.filter(mayConfigure), ...added].map(({ path }) => path))];
}

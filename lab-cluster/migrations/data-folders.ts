// In the first releases, MySQL ignored --datadir, PostgreSQL 18 used the folder of its older versions, and neither
// recorded its first start. This finds such data when a server starts. It can't be moved earlier, because a volume
// doesn't say where a later pod will look.

/** What this migration reads of an image file. */
interface Image {
  readonly server?: readonly string[] | undefined;
  readonly data?: { readonly folder: string; readonly earlierFolder: string | undefined } | undefined;
}

/** Returns the names in a folder of the container, or none if the folder is missing. */
type ListFolder = (folder: string) => readonly string[];

/** What a server needs in addition to the settings of its pod. */
export interface ServerSettings {
  readonly variables: Readonly<Record<string, string>>;
  readonly options: readonly string[];
}

const RECORD = 'kubelab-setup.json';
const MYSQL_FOLDER = '/var/lib/mysql';

/**
 * Takes the names in a data folder. Nothing says which version or password such data began with, so it must not get a
 * record later.
 */
export function isEarlierData(names: readonly string[]): boolean {
  return hasData(names) && !names.includes(RECORD);
}

/** Undefined unless the image's former folder still has data of an earlier release. */
export function earlierDataFolder(image: Image, list: ListFolder): string | undefined {
  const folder = isMysql(image) ? MYSQL_FOLDER : image.data?.earlierFolder;
  return folder !== undefined && isEarlierData(list(folder)) ? folder : undefined;
}

/** Sends a server to its earlier data, unless it has since saved data in `chosen`, the folder that its pod asks for. */
export function settingsForEarlierData(image: Image, chosen: string | undefined, list: ListFolder): ServerSettings {
  const folder = earlierDataFolder(image, list);
  if (folder === undefined || (chosen !== undefined && hasData(list(chosen)))) return { variables: {}, options: [] };
  const names = image.data?.folder.match(/\b[A-Z][A-Z_]+\b/g) ?? [];
  return {
    variables: Object.fromEntries(names.map((name) => [name, folder])),
    options: isMysql(image) ? [`--datadir=${folder}`] : [],
  };
}

/** The simulated servers keep their tables or documents in one file, such as `kubelab-tables.json`. */
function hasData(names: readonly string[]): boolean {
  return names.some((name) => name !== RECORD && /^kubelab-\w+\.json$/.test(name));
}

/** That server ignored `--datadir` in every image, so its image files need no `earlierFolder`. */
function isMysql({ server: [name] = [] }: Image): boolean {
  return name === 'mysqld' || name === 'mariadbd';
}

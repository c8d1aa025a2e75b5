// Reads what a service mounts, and decides what each mount becomes: a claim, a ConfigMap or Secret, or only a comment.
import { isUtf16, validText } from '../../../../base/text/file-text.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { isBelow } from '../../../../clients/rendering/is-below.ts';
import { nameOf } from '../../../sources/source-of.ts';
import { type Entry, entryAt, isOn, itemsAt, pathFrom, textAt, textsAt } from '../entries.ts';
import { ComposeError } from '../variables.ts';
import type { Comment } from './commented-yaml.ts';
import { type Conversion, type PlannedService, otherKeys } from './conversion.ts';

export interface MountedFiles {
  readonly type: 'ConfigMap' | 'Secret' | 'private';
  /** Equal for all mounts of the same files. */
  readonly id: string;
  readonly name: string;
  /** By their paths in the volume. A file that kubelab couldn't read has no text. */
  readonly texts: ReadonlyMap<string, string | undefined>;
  readonly isFolder: boolean;
  /** As the user knows it. */
  readonly source: string;
}

type Storage =
  | MountedFiles
  | { readonly type: 'claim'; readonly id: string; readonly name: string }
  | { readonly type: 'memory' | 'scratch' | 'nothing' };

export interface Mount {
  readonly target: string;
  readonly storage: Storage;
  readonly isReadOnly?: boolean;
  readonly subPath?: string | undefined;
  readonly comments: readonly Comment[];
}

type Decision = Pick<Mount, 'storage' | 'comments'>;

const MAX_FILES = 20;
/** kubectl apply copies an object into an annotation, which holds 256 KiB. */
const MAX_BYTES = 100_000;
const OF_THE_MACHINE =
  /^\/(?:$|(?:var\/run|run|proc|sys|dev|lib\/modules|usr\/src|var\/log|var\/lib\/docker|tmp\/\.X11-unix)(?:\/|$)|etc\/(?:localtime|timezone|passwd|group|machine-id)$)|\.sock$/;
const CODE =
  /\.(?:[cm]?[jt]sx?|vue|svelte|py|go|rs|rb|java|kt|cs|php|exs?|html|s?css)$|\/(?:package(?:-lock)?\.json|yarn\.lock)$/;
const FOR_DATA = /data|upload|media|static|storage|log|cache|te?mp|db|output|backup/i;
const FOR_CONFIG =
  /^\/(?:etc|usr\/share|usr\/local)\/(?:nginx|apache2|httpd|prometheus|grafana)|\/(?:conf|[\w-]*initdb)\.d$/;
const BUILD_OUTPUT = /\/(?:node_modules|vendor|target|\.next|\.venv|bundle)$/;
const SENSITIVE = /\.(?:key|pem|p12|pfx|env)$|\/\.env[^/]*$|(?:secret|passw|credential|id_rsa|token)[^/]*$/i;
const FILE_NAME = /[^/.]\.(?!d$)[a-z]\w{0,9}$|\/\.env$|file$/i;

const nothing = (comment: string): Decision => ({ storage: { type: 'nothing' }, comments: [comment] });

/** Of several mounts at one path, the last one counts, as in an override file. */
export function mountsOf(plan: PlannedService, conversion: Conversion): readonly Mount[] {
  const { settings } = plan;
  const inMemory = textsAt(settings, 'tmpfs').map((text): Mount => {
    const [target = '', options] = text.split(':');
    return {
      target,
      storage: { type: 'memory' },
      comments: [options && `Not converted: the tmpfs options ${options}.`],
    };
  });
  if (entryAt(settings, 'shm_size'))
    inMemory.push({
      target: '/dev/shm',
      storage: { type: 'memory' },
      comments: ["shm_size: this folder counts towards the pod's memory."],
    });
  const all = [
    ...itemsAt(settings, 'volumes').map((item) => volumeMount(item, plan, conversion)),
    ...(['secrets', 'configs'] as const).flatMap((key) =>
      itemsAt(settings, key).map((item) => grantedFile(key, item, conversion)),
    ),
    ...inMemory,
  ];
  return [...new Map(all.map((mount) => [mount.target, mount])).values()];
}

function volumeMount(item: Entry, plan: PlannedService, conversion: Conversion): Mount {
  const short = /^(?:((?:[a-z]:(?=[\\/].*:\/))?[^:]*):(?!(?:r[ow]|z)$))?([^:]+)(?::([\w,]*))?$/i.exec(
    textAt(item) ?? '',
  );
  const [, source = textAt(item, 'source') ?? '', written = textAt(item, 'target'), options = ''] = short ?? [];
  if (written === undefined)
    throw new ComposeError(item.place, 'a volume must look like SOURCE:/path, or have a target');
  const target = written.replace(/(?<=.)\/+$/, '');
  const type = textAt(item, 'type') ?? (/^[.~$]|[/\\]/.test(source) ? 'bind' : 'volume');
  const isReadOnly = isOn(item, 'read_only') || options.split(',').includes('ro');
  const decide = (): Decision => {
    if (!target.startsWith('/')) return nothing(`volumes: ${target} isn't mounted, because it isn't an absolute path.`);
    if (type === 'tmpfs') return { storage: { type: 'memory' }, comments: [] };
    if (type === 'bind') return boundPath({ item, source, target, isReadOnly }, plan, conversion);
    if (type !== 'volume') return nothing(`Not converted: the volume of the type ${type} at ${target}.`);
    if (source === '' && isOn(plan.settings, 'read_only'))
      return {
        storage: { type: 'scratch' },
        comments: ["This keeps the folder writable. It starts empty, without the image's files."],
      };
    if (source === '' || (plan.build !== undefined && BUILD_OUTPUT.test(target)))
      return nothing(`volumes: ${target} gets no volume, because an empty one would hide the image's files there.`);
    const declared = entryAt(conversion.compose.top, 'volumes', source);
    const isExternal = isOn(declared, 'external') || entryAt(declared, 'external', 'name') !== undefined;
    return {
      storage: { type: 'claim', id: source, name: source },
      comments: [
        isExternal && `The volume ${source} is external in Compose. Its data isn't copied into the claim.`,
        otherKeys(declared, `volumes.${source}`, ['external']),
      ],
    };
  };
  const { storage, comments } = decide();
  const others = options.split(',').filter((option) => !/^(?:r[ow])?$/.test(option));
  const unused = [
    others.length > 0 && `Not converted: the mount option ${others.join(', ')}.`,
    otherKeys(item, 'volumes', ['type', 'source', 'target', 'read_only', 'volume']),
    otherKeys(entryAt(item, 'volume'), 'volumes.volume', ['subpath', 'nocopy']),
  ];
  return {
    target,
    storage,
    isReadOnly,
    subPath: textAt(item, 'volume', 'subpath'),
    comments: [...comments, ...unused],
  };
}

interface Bind {
  readonly item: Entry;
  readonly source: string;
  readonly target: string;
  readonly isReadOnly: boolean;
}

function boundPath(
  { item, source, target, isReadOnly }: Bind,
  { build, definition, name }: PlannedService,
  conversion: Conversion,
): Decision {
  const { repository, folder } = conversion;
  if (OF_THE_MACHINE.test(source) || target.endsWith('docker.sock'))
    return nothing(
      `volumes: ${source} belongs to the machine, so it isn't mounted. A hostPath volume could mount the node's own, but most nodes don't run Docker.`,
    );
  const path = /^[~$]/.test(source) ? source : pathFrom(item, source);
  const paths = repository.filesAt(path).filter((each) => !/\/\.(?:git(?:keep|ignore)|keep|DS_Store)$/.test(each));
  const isFolder = repository.files.names(path) !== undefined || (paths.length === 0 && !FILE_NAME.test(target));
  const isData = definition?.volumes?.some((each) => isBelow(target, each)) || /^\/var\/lib\/|\/data$/.test(target);
  const hasCode = [path, ...paths].some((each) => CODE.test(each));
  const isAbsent = isFolder && repository.files.names(path) === undefined && isBelow(path, repository.root);
  const mayBeCode = hasCode || (isAbsent && !isData && !FOR_DATA.test(`${source} ${target}`));
  if (
    isBelow(folder, path) ||
    (build !== undefined && (isBelow(build.context, path) || (mayBeCode && isBelow(path, build.context))))
  )
    return nothing(
      `volumes: a pod can't mount ${source} from your computer. The image must contain this code at ${target}, so build it again after each change.`,
    );
  const isMissingConfig = isAbsent && (isReadOnly || FOR_CONFIG.test(target));
  if (
    isFolder &&
    !isMissingConfig &&
    (paths.length === 0 || (!isReadOnly && !hasCode && (isData || conversion.isPrivate(path))))
  )
    return {
      storage: { type: 'claim', id: path, name: `${name}-${nameOf(target).replace(name, '') || 'data'}` },
      comments: [`A pod can't mount ${source} from your computer, so it gets a claim, which starts empty.`],
    };
  const storage = filesOf(
    isFolder ? paths : [path],
    { path, isFolder, source, name: `${name}-${nameOf(source)}` },
    conversion,
  );
  if (isFolder && [...storage.texts.values()].includes(undefined))
    return nothing(
      `volumes: ${source} has too much for a ConfigMap, or files that aren't text. Copy it to ${target} in an image of your own.`,
    );
  const skipped = (repository.files.names(path) ?? []).filter(
    (each) => repository.filesAt(`${path}/${each}`).length === 0,
  );
  return { storage, comments: [skipped.length > 0 && `The copy of ${source} lacks ${listed(skipped, 8)}.`] };
}

function filesOf(
  paths: readonly string[],
  {
    path,
    isSecret,
    ...facts
  }: Pick<MountedFiles, 'isFolder' | 'source' | 'name'> & { readonly path: string; readonly isSecret?: boolean },
  { repository, isPrivate }: Conversion,
): MountedFiles {
  let size = paths.length > MAX_FILES ? Infinity : 0;
  const texts = paths.map((each) => {
    const bytes = size > MAX_BYTES ? undefined : repository.files.bytes(each);
    size += bytes?.length ?? 0;
    const text = bytes === undefined || size > MAX_BYTES || isUtf16(bytes) ? undefined : validText(bytes);
    return [
      facts.isFolder ? each.slice(path.length + 1) : nameOf(each),
      text?.includes('\0') ? undefined : text,
    ] as const;
  });
  const isSensitive = (each: string): boolean => isSecret === true || SENSITIVE.test(each);
  const publicType = paths.some(isSensitive) ? 'Secret' : 'ConfigMap';
  const type = paths.some((each) => isPrivate(each, isSensitive(each))) ? 'private' : publicType;
  return { ...facts, type, id: path, texts: new Map(texts) };
}

/** An item of a service's `secrets` or `configs`. */
function grantedFile(key: 'secrets' | 'configs', item: Entry, conversion: Conversion): Mount {
  const { top, privateValues } = conversion.compose;
  const name = textAt(item) ?? textAt(item, 'source') ?? '';
  const declared = entryAt(top, key, name);
  if (declared === undefined)
    throw new ComposeError(item.place, `${name} must be declared under ${key} at the top of the file`);
  const written = textAt(item, 'target') ?? name;
  const usualFolder = key === 'secrets' ? '/run/secrets' : '';
  const target = written.startsWith('/') ? written : `${usualFolder}/${written}`;
  const comments = [
    otherKeys(item, key, ['source', 'target']),
    otherKeys(declared, `${key}.${name}`, ['file', 'content', 'environment', 'external']),
  ];
  const [file, content, variable] = ['file', 'content', 'environment'].map((field) => textAt(declared, field));
  if (file !== undefined) {
    const path = pathFrom(declared, privateValues.publicText(file));
    const facts = { path, name, source: conversion.shown(path), isFolder: false, isSecret: key === 'secrets' };
    return { target, comments, storage: filesOf([path], facts, conversion) };
  }
  const text = variable === undefined ? content : conversion.compose.variable(variable);
  const isPublic = key === 'configs' && privateValues.in(text ?? '').length === 0;
  const texts = new Map([[name, text && privateValues.revealed(text)]]);
  const source = `${key}.${name}`;
  return {
    target,
    comments,
    storage: { type: isPublic ? 'ConfigMap' : 'private', id: source, name, texts, isFolder: false, source },
  };
}

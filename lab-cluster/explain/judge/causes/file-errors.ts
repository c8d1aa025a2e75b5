// Reads the errors of file systems: permission denied, read-only or full file system, no such file, and errors in a
// configuration file.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import { fileCauses, type User } from '../wording/file-errors.ts';
import { contentOf, type Failure, type Mounted, mountedAt, pathsIn, type Reading } from './failure.ts';

/** Root needs these to change the files of other users. */
const FILE_CAPABILITIES = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER'];

export function deniedWrite(line: string, failure: Failure): Reading | undefined {
  const [path] = pathsIn(line);
  if (path === undefined || !/permission denied|not writable|EACCES|operation not permitted/i.test(line))
    return undefined;
  const { pod, container } = failure;
  const user = userOf(failure);
  if (user === undefined) return lacksFileCapability(container) ? fileCauses.capabilitiesDropped({ path }) : undefined;
  const mounted = mountedAt(path, failure);
  if (mounted === undefined) return fileCauses.deniedInImage({ container, user, path });
  const { volume } = mounted;
  const files = volume.configMap ?? volume.secret;
  if (files !== undefined) {
    const mode = files.items?.find((item) => path.endsWith(`/${item.path}`))?.mode ?? files.defaultMode ?? 0o644;
    return (mode & 0o004) === 0 ? fileCauses.modeTooStrict({ volume, user, path }) : undefined;
  }
  // Every user may write to an emptyDir, and the other kinds are read-only.
  if ((volume.emptyDir ?? volume.projected ?? volume.downwardAPI ?? volume.image) !== undefined) return undefined;
  return fileCauses.otherOwner({ mounted, user, hasFsGroup: pod.spec.securityContext?.fsGroup !== undefined });
}

function lacksFileCapability({ securityContext }: Container): boolean {
  const { drop = [], add = [] } = securityContext?.capabilities ?? {};
  return FILE_CAPABILITIES.some((name) => (drop.includes('ALL') || drop.includes(name)) && !add.includes(name));
}

/** Undefined for root, and if the user is unknown. */
function userOf({ pod, container, source }: Failure): User | undefined {
  const set = container.securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser;
  const uid = set ?? definitionOf(container, source.application().around)?.user?.uid;
  return uid === undefined || uid === 0 ? undefined : { uid, isOfImage: set === undefined };
}

export function readOnlyWrite(line: string, failure: Failure): Reading | undefined {
  if (!/read-only file system|EROFS/i.test(line)) return undefined;
  const [path = ''] = pathsIn(line);
  const mounted = mountedAt(path, failure);
  if (mounted === undefined)
    return failure.container.securityContext?.readOnlyRootFilesystem === true
      ? fileCauses.readOnlyRoot({ path })
      : undefined;
  const { mount, volume } = mounted;
  if ((contentOf(volume) ?? volume.image) !== undefined) return fileCauses.readOnlyContent(mounted);
  return mount.readOnly === true || volume.persistentVolumeClaim?.readOnly === true
    ? fileCauses.readOnlyMount(mounted)
    : undefined;
}

export function fullVolume(line: string, failure: Failure): Reading | undefined {
  if (!/no space left on device|ENOSPC/i.test(line)) return undefined;
  const [mounted] = pathsIn(line).flatMap((path) => mountedAt(path, failure) ?? []);
  return mounted && fileCauses.full(mounted);
}

export function missingFile(line: string, failure: Failure): Reading | undefined {
  const isFolder = /is ?a ?directory|EISDIR/i.test(line);
  if (!isFolder && !/no such file|ENOENT|can(?:'t|not) open/i.test(line)) return undefined;
  for (const path of pathsIn(line)) {
    const mounted = mountedAt(path, failure);
    const cause =
      mounted && (isFolder ? folderInsteadOfFile(path, mounted, failure) : hiddenFile(path, mounted, failure));
    if (cause !== undefined) return cause;
  }
  return undefined;
}

function folderInsteadOfFile(path: string, mounted: Mounted, failure: Failure): Reading | undefined {
  const { mountPath, subPath } = mounted.mount;
  if (mountPath !== path) return undefined;
  if (!subPath) return fileCauses.mountedAsFolder(mounted);
  const files = filesOf(mounted, failure);
  return files === undefined || files.includes(subPath) ? undefined : fileCauses.wrongSubPath({ mounted, files });
}

function hiddenFile(path: string, mounted: Mounted, failure: Failure): Reading | undefined {
  const name = nameInVolume(path, mounted);
  const files = filesOf(mounted, failure);
  if (name === '' || files?.includes(name) === true) return undefined;
  return mounted.volume.image === undefined
    ? fileCauses.notInVolume({ mounted, file: name, files })
    : fileCauses.notInImageVolume({ mounted, file: name });
}

function nameInVolume(path: string, { mount }: Mounted): string {
  return path.slice(mount.mountPath.replace(/\/$/, '').length + 1);
}

/** Undefined unless the volume is a ConfigMap or Secret that exists. */
function filesOf({ volume }: Mounted, { pod, source }: Failure): readonly string[] | undefined {
  const content = contentOf(volume);
  const [object] =
    content === undefined ? [] : source.application().around.named({ ...content, namespace: pod.metadata.namespace });
  const items = (volume.configMap ?? volume.secret)?.items?.map(({ path }) => path);
  return object && (items ?? ['data', 'binaryData'].flatMap((field) => Object.keys(valueAt(object, [field]) ?? {})));
}

/** Programs name the file and the line of an error: `in /etc/nginx/conf.d/default.conf:1`. */
export function faultyFile(line: string, failure: Failure): Reading | undefined {
  for (const path of pathsIn(line)) {
    const mounted = mountedAt(path, failure);
    const content = mounted && contentOf(mounted.volume);
    const number =
      /^(?::|",? line |: line )(\d+)/.exec(line.slice(line.indexOf(path) + path.length)) ?? /\bline (\d+)/.exec(line);
    if (mounted === undefined || content === undefined || number === null) continue;
    const file = mounted.mount.subPath || nameInVolume(path, mounted);
    const key =
      (mounted.volume.configMap ?? mounted.volume.secret)?.items?.find((item) => item.path === file)?.key ?? file;
    const place = { content, key, line: Number(number[1]) };
    if (!isNginxRefusal(line, failure)) return fileCauses.faultyLine(place);
    if (line.includes('unknown directive "\ufeff'))
      return { ...fileCauses.byteOrderMark(place), cause: 'config-invalid' };
    const isIncluded = line.includes('not allowed here') && path.includes('/conf.d/');
    return {
      ...(isIncluded ? fileCauses.notAllowedInConfD(place) : fileCauses.faultyLine(place)),
      cause: 'config-invalid',
    };
  }
  return undefined;
}

/** Unlike the interpreters, the simulated nginx only warns of what it cannot check. */
function isNginxRefusal(line: string, { container, source }: Failure): boolean {
  return line.includes('[emerg]') && definitionOf(container, source.application().around)?.server?.[0] === 'nginx';
}

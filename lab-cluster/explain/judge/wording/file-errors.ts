// The sentences and repairs for the causes that file-errors.ts finds.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import { listed } from '../../../base/text/phrases.ts';
import { harmful, safe } from '../../../base/text/repair-harm.ts';
import { contentOf, type Mounted } from '../causes/failure.ts';
import { defineCauses } from '../diagnosis.ts';

/** An empty volume there would hide what every program needs. */
const SYSTEM_FOLDER = /^(?:\/usr(?:\/local)?)?(?:\/(?:s?bin|lib|etc)?)?$/;

export interface User {
  readonly uid: number;
  /** The manifest has no runAsUser. */
  readonly isOfImage: boolean;
}

/** A line of a file that comes from a ConfigMap or Secret. */
interface FileLine {
  readonly content: { readonly kind: string; readonly name: string };
  readonly key: string;
  readonly line: number;
}

export const fileCauses = defineCauses({
  capabilitiesDropped: ({ path }: { path: string }) => ({
    because: `the container drops capabilities that root needs to change ${path}`,
    next: safe(
      'Add CHOWN, FOWNER, SETUID, SETGID and DAC_OVERRIDE to securityContext.capabilities.add, or run the image as its own user',
    ),
  }),
  deniedInImage({ container: { image = '' }, user, path }: { container: Container; user: User; path: string }) {
    const other = /(?:^|\/)nginx(?:[:@]|$)/.test(image)
      ? 'nginxinc/nginx-unprivileged'
      : 'an image that is built for this user';
    const elsewhere = SYSTEM_FOLDER.test(folderOf(path))
      ? 'point it to a volume instead'
      : `mount an emptyDir at ${folderOf(path)}`;
    return {
      because: `${userText(user)} has no permission for ${path} in the image`,
      next: safe(`If the program writes there, ${elsewhere}. Or use ${other}`),
    };
  },
  modeTooStrict: ({ volume, user, path }: { volume: Volume; user: User; path: string }) => ({
    because: `the mode of the files in volume ${volume.name} keeps ${userText(user)} from using ${path}`,
    next: safe(`Raise defaultMode of volume ${volume.name}, or set securityContext.fsGroup of the pod`),
  }),
  otherOwner: ({
    mounted: { mount, volume },
    user,
    hasFsGroup,
  }: {
    mounted: Mounted;
    user: User;
    hasFsGroup: boolean;
  }) => ({
    because: `volume ${volume.name} at ${mount.mountPath} belongs to another user, and ${userText(user)} cannot change it`,
    next:
      hasFsGroup || volume.hostPath !== undefined
        ? safe(`Change the owner of ${mount.mountPath} in an init container that runs as root`)
        : safe('Set securityContext.fsGroup of the pod, so that the kubelet makes the volume writable'),
  }),
  readOnlyContent({ mount, volume }: Mounted) {
    const { kind, name } = contentOf(volume) ?? { kind: 'the image', name: volume.image?.reference };
    return {
      because: `${mount.mountPath} is mounted from ${kind} ${name}, and such a volume is always read-only`,
      next:
        volume.image === undefined
          ? safe('Mount single files with subPath, or copy them to an emptyDir in an init container')
          : safe('Copy its files to an emptyDir in an init container'),
    };
  },
  readOnlyMount: ({ volume }: Mounted) => ({
    because: `volume ${volume.name} is mounted with readOnly: true`,
    next: safe('Remove readOnly from the mount'),
  }),
  readOnlyRoot({ path }: { path: string }) {
    const folder = path === '' ? 'the folder that the program writes to' : folderOf(path);
    return {
      because: `readOnlyRootFilesystem is true, and no volume is mounted at ${folder}`,
      next: safe(`Mount an emptyDir at ${folder}`),
    };
  },
  full: ({ mount, volume }: Mounted) => ({
    because: `volume ${volume.name} at ${mount.mountPath} is full`,
    next: safe(
      `Write less to it, or make it larger. In the container, df ${mount.mountPath} shows its size, and any limit of kubelab`,
    ),
  }),
  mountedAsFolder: ({ mount, volume }: Mounted) => ({
    because: `volume ${volume.name} is mounted at ${mount.mountPath} as a folder`,
    next: safe('Name the file in subPath'),
  }),
  wrongSubPath: ({ mounted: { mount, volume }, files }: { mounted: Mounted; files: readonly string[] }) => ({
    because: `volume ${volume.name} has no file ${mount.subPath}, so subPath mounts an empty folder; it has ${listed(files) || 'none'}`,
    next: safe('Correct subPath'),
  }),
  notInImageVolume: ({ mounted: { volume }, file }: { mounted: Mounted; file: string }) => ({
    because: `the image ${volume.image?.reference} in volume ${volume.name} has no ${file}, as far as kubelab knows its files`,
    next: safe('Check the path. The volume shows the image from its root folder, unless subPath names another one'),
  }),
  notInVolume({
    mounted: { mount, volume },
    file,
    files,
  }: {
    mounted: Mounted;
    file: string;
    files: readonly string[] | undefined;
  }) {
    const covers = `volume ${volume.name} is mounted over ${mount.mountPath}`;
    if (files !== undefined)
      return {
        because: `${covers}, and has ${files.length === 0 ? 'no files' : `only ${listed(files)}`}`,
        next: safe(`Mount single files with subPath, or add ${file}`),
      };
    const harm = volume.emptyDir === undefined ? 'hides-data' : 'none';
    return {
      because: `${covers}, and has no ${file}`,
      next: harmful(harm, 'Mount the volume at another path, or create the file first'),
    };
  },
  faultyLine(place: FileLine) {
    const because = `the program fails at ${placeText(place)}`;
    return { because, headline: because, next: safe(`Correct ${placeText(place)}, then restart the pod`) };
  },
  byteOrderMark: (place: FileLine) => ({
    because: `${placeText(place)} begins with a byte order mark, which nginx takes for a part of a directive`,
    next: safe('Save the file as UTF-8 without a byte order mark, then restart the pod'),
  }),
  notAllowedInConfD: (place: FileLine) => ({
    because: `nginx includes the files of conf.d inside its http block, where ${placeText(place)} is not allowed`,
    next: safe('Keep only server blocks in this file, or mount it as /etc/nginx/nginx.conf with subPath'),
  }),
});

function placeText({ content, key, line }: FileLine): string {
  return `line ${line} of the key ${key} in ${content.kind} ${content.name}`;
}

function folderOf(path: string): string {
  return path.replace(/(?<=.)\/[^/]*$/, '');
}

function userText({ uid, isOfImage }: User): string {
  return isOfImage ? `user ${uid} of the image` : `runAsUser ${uid}`;
}

// Decides who may read, write and execute a file, from its owner, its group and its mode.
import type { Credentials } from '../program.ts';
import type { Inode } from './inode.ts';

export const READ = 4;
export const WRITE = 2;
export const EXECUTE = 1;

/** What root may do besides what every user may, unless its container has lost the capability. */
export interface RootPowers {
  /** CHOWN */
  readonly givesFilesAway: boolean;
  /** DAC_OVERRIDE */
  readonly ignoresModes: boolean;
  /** FOWNER */
  readonly actsAsOwner: boolean;
}

export const ALL_POWERS: RootPowers = { givesFilesAway: true, ignoresModes: true, actsAsOwner: true };

export interface FileRights extends Credentials {
  /** Absent: all. */
  readonly rootPowers?: RootPowers;
}

export function hasPower({ uid, rootPowers = ALL_POWERS }: FileRights, power: keyof RootPowers): boolean {
  return uid === 0 && rootPowers[power];
}

export const SET_GROUP = 0o2000;
const STICKY = 0o1000;

/**
 * `wanted`: a sum of READ, WRITE and EXECUTE. Root may do everything, but can execute only files that some user may
 * execute.
 */
export function allows(inode: Inode, user: FileRights, wanted: number): boolean {
  if (hasPower(user, 'ignoresModes'))
    return (wanted & EXECUTE) === 0 || inode.type === 'folder' || (inode.mode & 0o111) !== 0;
  const shift = inode.uid === user.uid ? 6 : isInGroup(user, inode.gid) ? 3 : 0;
  return ((inode.mode >> shift) & wanted) === wanted;
}

export function isOwner(inode: Inode, user: FileRights): boolean {
  return hasPower(user, 'actsAsOwner') || user.uid === inode.uid;
}

/** In a sticky folder such as /tmp, only the owner of a file or of the folder removes or renames the file. */
export function mayRemove(folder: Inode, inode: Inode, user: FileRights): boolean {
  return (folder.mode & STICKY) === 0 || isOwner(inode, user) || isOwner(folder, user);
}

export function isInGroup(user: Credentials, gid: number): boolean {
  return user.gid === gid || user.groups.includes(gid);
}

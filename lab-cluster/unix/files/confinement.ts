// Limits for the use of files beyond their owners and modes, as AppArmor and seccomp set them.
import type { Bytes } from '../program.ts';
import type { Errno } from './files.ts';

/** `write` also creates a file. The others after it are named as their system calls. */
export type FileOperation =
  'read' | 'write' | 'mkdir' | 'rmdir' | 'unlink' | 'rename' | 'link' | 'symlink' | 'mknod' | 'chmod' | 'chown';

/** Why a process may not do it, or undefined. `path` is absolute and has no links. That of a folder ends with `/`. */
export type Confinement = (operation: FileOperation, path: Bytes) => Errno | undefined;

// Programs that were different in an older release of an image, and that tutorials still use.
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Bytes, Program } from '../../../unix/program.ts';

type Programs = ReadonlyMap<Bytes, Program>;

/**
 * busybox before 1.29, which busyboxplus and Google's old registry have, too. Its nslookup also finds names such as
 * `web-0.nginx`.
 */
const OLD_BUSYBOX = /(?:^|\/)(?:busybox:1\.(?:\d|1\d|2[0-8])(?:[.-]|$)|busyboxplus\b|google[-_]containers\/busybox\b)/;

let ofOldBusybox: Programs | undefined;

export function programsOfRelease(image: string, programs: Programs): Programs {
  if (!OLD_BUSYBOX.test(image)) return programs;
  return (ofOldBusybox ??= new Map([...programs, ['nslookup', loadPrograms().runOldNslookup]]));
}

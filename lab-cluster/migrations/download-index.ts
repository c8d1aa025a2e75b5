// Before 0.10, the editor kept a whole cache file, with the bodies of its downloads, where it now keeps only their
// index.

/** kubelab wrote these files itself, so each begins with its format. */
const CACHE_FILE_START = '{"format":"kubelab-downloads/1"';

/** `cacheFile` is for the caller to import. It has the format that Export Downloads still writes. */
export function migrateDownloadIndex(saved: string): { readonly index: string } | { readonly cacheFile: string } {
  return saved.startsWith(CACHE_FILE_START) ? { cacheFile: saved } : { index: saved };
}

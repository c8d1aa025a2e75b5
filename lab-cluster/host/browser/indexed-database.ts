// Opens a database of the browser that has one store, for saved clusters and for the page.

/** Some browsers never answer if their storage is blocked. */
const OPEN_LIMIT_MS = 20_000;

/** Creates the database if it is missing. */
export function openIndexedDatabase(name: string, store: string, options?: IDBObjectStoreParameters): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(store, options);
    request.onsuccess = () => {
      // An open tab must not block the upgrade by a later release.
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
    setTimeout(() => reject(new Error('it does not answer')), OPEN_LIMIT_MS);
  });
}

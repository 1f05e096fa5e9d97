const inlined = document.getElementById('licenses')?.textContent

/** The address of the licenses of Whitewater and what it bundles. The single-file build holds them in the page. */
export const LICENSES_URL = inlined
  ? URL.createObjectURL(new Blob([inlined], { type: 'text/plain' }))
  : './licenses.txt'

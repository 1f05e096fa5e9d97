const inlinedLicenses = document.getElementById('licenses')?.textContent

/**
 * The URL of the license texts of Whitewater and of the libraries that it bundles. They are normally a file
 * beside the page. The build that packs the whole app into one HTML file has them in an element instead.
 */
export const LICENSES_URL = inlinedLicenses
  ? URL.createObjectURL(new Blob([inlinedLicenses], { type: 'text/plain' }))
  : './licenses.txt'

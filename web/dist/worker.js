// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-c4ec4604c1f3'
const FILES = ["/","/assets/AgreeWatch-C0gDkicj.js","/assets/Card-DHmtURcM.js","/assets/Cards-CD8ThcMk.js","/assets/Cards-Db8BFGrS.css","/assets/CasePage-D_o-Jyup.js","/assets/CasePage-_RuDgcaq.css","/assets/CaseRows-4QbfzJwi.js","/assets/CaseRows-Dt0ia-Js.css","/assets/Certificate-D6-Njl9H.css","/assets/Certificate-sdN6qm92.js","/assets/CheckRows-DkEdlu46.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-CEKvefQY.js","/assets/Decide-BqM1CgoV.js","/assets/Decide-eMAMXkIa.css","/assets/Diary-CYvw8e2b.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-CITLAvjQ.js","/assets/Emergency-Gh1Iqk-3.css","/assets/Emergency-nPBY8XkI.js","/assets/End-BmQ81iMN.js","/assets/Entries-o1DwnRZ8.css","/assets/Entries-pyaC-0fh.js","/assets/Entry-BezCtwNI.js","/assets/Entry-DvkdOItG.css","/assets/Errand-BE9Ze7gw.js","/assets/Errand-D9-k1-x3.css","/assets/Finder-BDdhMHFD.js","/assets/Finder-CzUTCeEB.css","/assets/Frame-C_UTbREM.js","/assets/Frame-D_XJdsgL.css","/assets/Hearing-Dq_Vo2_g.css","/assets/Hearing-iBC44Due.js","/assets/Home-BqT7jW-7.js","/assets/Home-BvBtgZdQ.css","/assets/Item-BPGfuZaQ.js","/assets/Item-Cefo0R03.css","/assets/Kept-B2AfjO8Y.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-BArib5xc.js","/assets/Listing-CPSVIqQm.css","/assets/Loop-BoeBcBFO.js","/assets/Loop-FgunV0af.css","/assets/Me-CRGI6zfl.css","/assets/Me-eglOWPuk.js","/assets/Messages-D3FgIznh.js","/assets/Messages-sMVUTIql.css","/assets/Near-BX8gANnm.js","/assets/Notifications-BL6d4-uU.css","/assets/Notifications-CcfOtrfw.js","/assets/Offers-j0Wilhp9.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-S0ILRyHF.js","/assets/OrderPage-DiN1u-fT.css","/assets/OrderPage-DpP8T6RF.js","/assets/Origin-BqnefVYz.js","/assets/OwnData-CVfpkLrp.css","/assets/OwnData-D7_sxrUe.js","/assets/Person-DXc4PEH3.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-CD51c1JZ.js","/assets/QrCode-DYcdpK3F.js","/assets/Records-B_k1Lgd_.js","/assets/Row-BxRM4lnw.js","/assets/Row-CuBdcu5u.css","/assets/Sheet-BpgByM8e.js","/assets/Sheet-C7zmcTD1.css","/assets/Speaker-CFl1FMBG.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-CBVWl9zd.js","/assets/Today-BEi_dmdR.js","/assets/Today-WXFsazZX.css","/assets/Topic-CwWdamyB.css","/assets/Topic-DxH46_FG.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Volunteers-RZ9U3RPk.js","/assets/Vote-BZKHKzyX.js","/assets/Vote-D0DUS9oc.css","/assets/Waiting--8iidbMZ.js","/assets/Waiting-CxTD6VVA.css","/assets/WatchPage-B3X3lK7Y.js","/assets/Watches-BAY_N-uX.js","/assets/Watches-DZCqbpLm.css","/assets/actions-RQojaiiG.js","/assets/ballots-CLNGpnt7.js","/assets/check-CZiqWrTu.js","/assets/danger-BQDnf441.js","/assets/download-BmIpACuP.js","/assets/draft-BGMZ8ebb.js","/assets/dwellers-Dx8piTx0.js","/assets/en-CEPABCYw.js","/assets/index-CtoI6A6l.js","/assets/index-DU23DDQK.css","/assets/limits-LRMzIWPY.js","/assets/listings-CrcAXtF6.js","/assets/names-DxoHReIs.js","/assets/open-bKcYZswF.js","/assets/origin-Baqf0OwB.js","/assets/origin-DGS98GaW.css","/assets/pageClass-COneRoB9.js","/assets/photo-Dndx5PCM.js","/assets/place-B-TpbwJs.js","/assets/prefill-EjtO6ykh.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-BYeRITni.js","/assets/step-CbAMXeFQ.js","/assets/steps-CV8yXt2l.js","/assets/time-DEzRsDVP.js","/assets/title-duwdmWpr.js","/assets/words-BN54K_pG.js","/assets/words-D4DvYYVA.js","/assets/words-DeJNq4Z9.js","/assets/words-QRgEnR8c.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(
    caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))),
  )
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  event.waitUntil(
    caches.keys().then(names => Promise.all(names.filter(name => name !== CACHE).map(name => caches.delete(name)))),
  )
})

self.addEventListener('fetch', event => {
  const { method, mode, url } = event.request
  const { origin, pathname } = new URL(url)
  if (method !== 'GET' || origin !== location.origin || /^\/(api|public)(\/|$)/.test(pathname)) return
  event.respondWith(kept(mode === 'navigate' ? '/' : event.request).then(found => found ?? fetch(event.request)))
})

/** Find a file. A phone can clear or lose this storage: then the network has it. */
const kept = wanted =>
  caches
    .open(CACHE)
    .then(cache => cache.match(wanted))
    .catch(() => undefined)

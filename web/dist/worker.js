// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-78cc0e7a4a98'
const FILES = ["/","/assets/AgreeWatch-CR1SGq9M.js","/assets/Card-CdMJHyNB.js","/assets/Cards-Db8BFGrS.css","/assets/Cards-DtOIGGw6.js","/assets/CasePage-BhQJb4Va.js","/assets/CasePage-_RuDgcaq.css","/assets/CaseRows-Dt0ia-Js.css","/assets/CaseRows-e19b5TEf.js","/assets/Certificate-D6-Njl9H.css","/assets/Certificate-DMzu3fUY.js","/assets/CheckRows-_yPi7d1u.css","/assets/CheckRows-bwz3catR.js","/assets/Checks-eiHtmsKQ.js","/assets/Decide-CUrX5Hk3.js","/assets/Decide-eMAMXkIa.css","/assets/Diary-55ZpeeNz.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-CbJFAlFk.js","/assets/Emergency-7d1nffGo.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-9PBDnrm0.js","/assets/Entries-CTpt8NHA.js","/assets/Entries-o1DwnRZ8.css","/assets/Entry-Cw6BKA2C.js","/assets/Entry-DvkdOItG.css","/assets/Errand-D9-k1-x3.css","/assets/Errand-DuBFUxYt.js","/assets/Finder-CnjsCYf5.js","/assets/Finder-CzUTCeEB.css","/assets/Frame-D_XJdsgL.css","/assets/Frame-NXi53UUJ.js","/assets/Hearing-Dl9O5yrf.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-BsGVg3fB.js","/assets/Home-BvBtgZdQ.css","/assets/Item-Cefo0R03.css","/assets/Item-Vh4nux9H.js","/assets/Kept-CNnmJI3Z.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-Bl8j8rAF.js","/assets/Listing-CPSVIqQm.css","/assets/Loop-DQ51WSBF.js","/assets/Loop-FgunV0af.css","/assets/Me-CRGI6zfl.css","/assets/Me-DgCbETyP.js","/assets/Messages-Cm6WSl6K.js","/assets/Messages-sMVUTIql.css","/assets/Near-jzvJ8_ZM.js","/assets/Notifications-BL6d4-uU.css","/assets/Notifications-Bbk6YVYh.js","/assets/Offers-D0-3fvA-.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-D2OgOmnt.js","/assets/OrderPage-Cqkj7ZrS.js","/assets/OrderPage-DiN1u-fT.css","/assets/Origin-wB1tQwWi.js","/assets/OwnData-BMimv5Dv.js","/assets/OwnData-CVfpkLrp.css","/assets/Person-Dny8NVks.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-CPs11J-y.js","/assets/QrCode-oIZgA8VF.js","/assets/Records-BtC7UYfs.js","/assets/Row-CuBdcu5u.css","/assets/Row-DEBAkYtP.js","/assets/Sheet-C7zmcTD1.css","/assets/Sheet-DRz_fzCW.js","/assets/Speaker-CH0Hy_Nj.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-Dacg7xNq.js","/assets/Today-DAoVlttw.js","/assets/Today-WXFsazZX.css","/assets/Topic-BqM-XFs6.js","/assets/Topic-CwWdamyB.css","/assets/Volunteers-BB4lMwIB.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Vote-D0DUS9oc.css","/assets/Vote-DIsM4D9w.js","/assets/Waiting-BtK_DtIM.js","/assets/Waiting-CxTD6VVA.css","/assets/WatchPage-McQCibLK.js","/assets/Watches-1SPlgxJu.js","/assets/Watches-DZCqbpLm.css","/assets/actions-RQojaiiG.js","/assets/ballots-DhHCGi0P.js","/assets/check-DiiBxOC4.js","/assets/danger-BQDnf441.js","/assets/download-Cep4q4u9.js","/assets/draft-CTIyIgk-.js","/assets/dwellers-Bhi79enx.js","/assets/en-CEPABCYw.js","/assets/index-CSg2Ha34.js","/assets/index-DU23DDQK.css","/assets/limits-LRMzIWPY.js","/assets/listings-DEfgigLP.js","/assets/names-C4p7uzq9.js","/assets/open-CpVCUaB0.js","/assets/origin-DGS98GaW.css","/assets/origin-FzOXTfYJ.js","/assets/pageClass-BfSgiMfF.js","/assets/photo-DJBOpb5R.js","/assets/place-BMZABK1w.js","/assets/prefill-D11rG2bv.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-BioerPeB.js","/assets/step-BYYR0NJx.js","/assets/steps-fcrw9V8B.js","/assets/time-Bpzssy4W.js","/assets/title-CG-Lf2ix.js","/assets/words-BN6dx7zw.js","/assets/words-BPuMvLG1.js","/assets/words-CHWUFiZG.js","/assets/words-DYh772j7.js","/icon.svg","/manifest.webmanifest"]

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

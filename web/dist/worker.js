// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-23065d199dbc'
const FILES = ["/","/assets/AgreeWatch-B94PvcB_.js","/assets/Card-B2nDP1kU.js","/assets/Cards-8UT_Z1tX.css","/assets/Cards-IxMo7p4o.js","/assets/CasePage-CkQ3txwX.js","/assets/CasePage-DeB4QTbI.css","/assets/CaseRows-Bhd94ogn.js","/assets/CaseRows-Dt0ia-Js.css","/assets/Certificate-BVco0wsG.js","/assets/Certificate-BpEi-eeb.css","/assets/CheckRows-CHr145m5.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-xhQuyK7P.js","/assets/Decide-67ZLX4Mc.js","/assets/Decide-Dx7znIRS.css","/assets/Diary-DTdJg70t.js","/assets/Emergency-DbPJzQyv.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-Cc6V4KDR.js","/assets/Entries-C5UNR6zk.css","/assets/Entries-Cj9cuOJL.js","/assets/Entry-BwiZ_aFi.css","/assets/Entry-_aT19tP9.js","/assets/Errand-14L2h5me.css","/assets/Errand-Cblcscii.js","/assets/Finder-BtGvk-VQ.js","/assets/Finder-CVNWTnOG.css","/assets/Frame-Cp1Z5Wz7.js","/assets/Frame-D_XJdsgL.css","/assets/Hearing-CeAS52y6.css","/assets/Hearing-Dk3iGx47.js","/assets/Home-C4z1nJ_D.js","/assets/Home-cXcCRkGK.css","/assets/Item-Cefo0R03.css","/assets/Item-DnuYRt6Q.js","/assets/Kept-CTh47VPX.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-CIE7A2He.css","/assets/Listing-DTjePvfs.js","/assets/Loop-CHldAtn-.js","/assets/Loop-FgunV0af.css","/assets/Me-BW5CUSYG.css","/assets/Me-o4WKkT50.js","/assets/Messages-BGVZJ6QQ.css","/assets/Messages-CAYDOMnX.js","/assets/Near-8miwlYeq.js","/assets/Notifications-DWDtpzje.js","/assets/Notifications-zGfGILbZ.css","/assets/Offers-DV0C1jMp.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-D-H0FQlC.js","/assets/OrderPage-CIeIhTKd.css","/assets/OrderPage-DZ1VbSf7.js","/assets/Origin-BtxCQqA1.js","/assets/OwnData-BN5E6mTn.js","/assets/OwnData-bmEH5COL.css","/assets/Person-BVycPuK5.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-C9vJjMEe.js","/assets/QrCode-C-BOahUu.js","/assets/Records-CqTBWW7A.js","/assets/Row-C2lhlqhL.css","/assets/Row-CgCkBaSh.js","/assets/Sheet-C7zmcTD1.css","/assets/Sheet-CslG399s.js","/assets/Speaker-CqUwIdFq.js","/assets/Switch-3tK34MuC.js","/assets/Switch-BAi8tDE6.css","/assets/Today-CJ7x_Mqz.js","/assets/Today-DDgDqoRb.css","/assets/Topic-CfWnxoq3.js","/assets/Topic-jSCugEyb.css","/assets/Volunteers-NfYqzq7u.js","/assets/Volunteers-QYDl_BjK.css","/assets/Vote-BBLI4aoX.js","/assets/Vote-BpTDi96O.css","/assets/Waiting-B5Gt64ln.css","/assets/Waiting-DeILSs04.js","/assets/WatchPage-BJumy98I.js","/assets/Watches-BE6AE8vR.js","/assets/Watches-BTA9fA7N.css","/assets/acting-DFTL43vb.js","/assets/actions-RQojaiiG.js","/assets/attempt-Bs1NQEz8.js","/assets/check-BDuyjPE4.js","/assets/danger-BQDnf441.js","/assets/draft-DgmeTgqk.js","/assets/dwellers-CCkX5OuW.js","/assets/en-CXl58NUG.js","/assets/fetching-DqS6ozuj.js","/assets/index-BXOimTG_.css","/assets/index-D9wL3xFF.js","/assets/limits-LRMzIWPY.js","/assets/listings-W_oBqMJ7.js","/assets/names-ASt69EwQ.js","/assets/open-BFf82_mT.js","/assets/origin-BMaqQpYq.js","/assets/photo-_oCSHhos.js","/assets/place-qvZo1KTo.js","/assets/prefill-Tf_JUlSc.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/save-_Oz24XLB.js","/assets/sha2-DLoe1JtS.js","/assets/step-Cu_a22uM.js","/assets/time-e2-xX-_8.js","/assets/title-PjXEcyX4.js","/assets/words-C6bYwJje.js","/assets/words-CDZ2hGrK.js","/assets/words-DBaJhJYP.js","/assets/words-UpLZfLuj.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))))
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  event.waitUntil(caches.keys().then(names => Promise.all(names.filter(name => name !== CACHE).map(name => caches.delete(name)))))
})

self.addEventListener('fetch', event => {
  const { method, mode, url } = event.request
  const { origin, pathname } = new URL(url)
  if (method !== 'GET' || origin !== location.origin || /^\/(api|public)(\/|$)/.test(pathname)) return
  event.respondWith(kept(mode === 'navigate' ? '/' : event.request).then(found => found ?? fetch(event.request)))
})

/** Find a file. A phone can clear or lose this storage: then the network has it. */
const kept = wanted => caches.open(CACHE).then(cache => cache.match(wanted)).catch(() => undefined)

// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-af063a471d30'
const FILES = ["/","/assets/AgreeWatch-Bhfuw9kP.js","/assets/Card-DWjCT1WP.js","/assets/Cards-2ORVI5aN.js","/assets/Cards-8UT_Z1tX.css","/assets/CasePage-BrFJo7ZE.css","/assets/CasePage-C5oZXpxb.js","/assets/CaseRows-B5fzmcPa.js","/assets/CaseRows-Dt0ia-Js.css","/assets/Certificate-BAY8Hf6Q.js","/assets/Certificate-BpEi-eeb.css","/assets/CheckRows-CzkQpzBu.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-BFG2Orlo.js","/assets/Decide-4hpF5W0s.js","/assets/Decide-Dx7znIRS.css","/assets/Diary-CtQ0_Hg-.js","/assets/Emergency-BoEbBnhc.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-DKhnxO4v.js","/assets/Entries-C5UNR6zk.css","/assets/Entries-D3aq4Fs3.js","/assets/Entry-BCcnrLzL.js","/assets/Entry-BwiZ_aFi.css","/assets/Errand-14L2h5me.css","/assets/Errand-D0y4n5ax.js","/assets/Finder-CVNWTnOG.css","/assets/Finder-Dgs7qQyF.js","/assets/Frame-D_XJdsgL.css","/assets/Frame-th_fDqIL.js","/assets/Hearing-CbeRipfY.js","/assets/Hearing-CeAS52y6.css","/assets/Home-ByDEpiBt.js","/assets/Home-cXcCRkGK.css","/assets/Item-BLhgZWA1.js","/assets/Item-Cefo0R03.css","/assets/Kept-Di-RCoHe.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-CIE7A2He.css","/assets/Listing-HLpFBVqW.js","/assets/Loop-D08tVXKn.js","/assets/Loop-FgunV0af.css","/assets/Me-BW5CUSYG.css","/assets/Me-_DIoFIiv.js","/assets/Messages-BGVZJ6QQ.css","/assets/Messages-CwS--o8s.js","/assets/Near-DVg59vVo.js","/assets/Notifications-BQIMwC2l.js","/assets/Notifications-zGfGILbZ.css","/assets/Offers-UqQTEDiE.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-Cc1D1zmx.js","/assets/OrderPage-CuZXYwsa.css","/assets/OrderPage-mmSUSUVq.js","/assets/Origin-6rMGYPXc.js","/assets/OwnData-Dp5yp5Y4.js","/assets/OwnData-bmEH5COL.css","/assets/Person-DCmyudE-.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-ZoNh-17L.js","/assets/QrCode-9eUpKnrI.js","/assets/Records-CxwjDv5q.js","/assets/Row-C2lhlqhL.css","/assets/Row-r14M3GdD.js","/assets/Sheet-C3hLKSoj.js","/assets/Sheet-C7zmcTD1.css","/assets/Speaker-CNy2bQnJ.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-BAiPmHbP.js","/assets/Today-DDgDqoRb.css","/assets/Today-DjhD2KrS.js","/assets/Topic-CzdiUahu.js","/assets/Topic-jSCugEyb.css","/assets/Volunteers-DWLG-wXH.js","/assets/Volunteers-QYDl_BjK.css","/assets/Vote-BpTDi96O.css","/assets/Vote-CXqcSHdj.js","/assets/Waiting-B5Gt64ln.css","/assets/Waiting-BMUeW2NZ.js","/assets/WatchPage-BbGsui2g.js","/assets/Watches-BTA9fA7N.css","/assets/Watches-C8L-DJ2s.js","/assets/acting-u39GPOyM.js","/assets/actions-RQojaiiG.js","/assets/attempt-DEY_e-1l.js","/assets/check-BDuyjPE4.js","/assets/danger-BQDnf441.js","/assets/draft-4MJjGq06.js","/assets/dwellers-gYb-5Mz9.js","/assets/en-CNe0AuCA.js","/assets/fetching-DqS6ozuj.js","/assets/index-BXOimTG_.css","/assets/index-DtgZoYiI.js","/assets/limits-LRMzIWPY.js","/assets/listings-BbRx9Dea.js","/assets/names-DNN2azTx.js","/assets/open-DNR1CbKF.js","/assets/origin-BRE8A0o5.js","/assets/origin-DGS98GaW.css","/assets/photo-CQLpu0U2.js","/assets/place-DJLkUa9T.js","/assets/prefill-CN7omayM.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/save-Cgs5mt4b.js","/assets/sha2-BTCDQaS2.js","/assets/step-bHx_IVr1.js","/assets/time-CSmRklGQ.js","/assets/title-C5MqNcD5.js","/assets/words-C17Rr1PI.js","/assets/words-DhfTix-q.js","/assets/words-MDB9NI5b.js","/assets/words-__QXHWsZ.js","/icon.svg","/manifest.webmanifest"]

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

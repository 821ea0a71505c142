// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-c60e664c768c'
const FILES = ["/","/assets/AgreeWatch-BsB7rVcg.js","/assets/Card-C376Il_A.js","/assets/Cards-8UT_Z1tX.css","/assets/Cards-nk5YqeGv.js","/assets/CasePage-BrFJo7ZE.css","/assets/CasePage-CcPYrpm1.js","/assets/CaseRows-Dt0ia-Js.css","/assets/CaseRows-_lpDqi6e.js","/assets/Certificate-BpEi-eeb.css","/assets/Certificate-DLtVkoaI.js","/assets/CheckRows-Dzx8Ggkh.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-BhJd2XpK.js","/assets/Decide-DwAcDtUq.js","/assets/Decide-Dx7znIRS.css","/assets/Diary-C59Xm65L.js","/assets/Emergency-Dbwqc1XG.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-BNDPqkVA.js","/assets/Entries-BnuXt6hX.js","/assets/Entries-C5UNR6zk.css","/assets/Entry-BwiZ_aFi.css","/assets/Entry-CmUYix_3.js","/assets/Errand-14L2h5me.css","/assets/Errand-ks9RnBGO.js","/assets/Finder-1Ybu0jvE.js","/assets/Finder-CVNWTnOG.css","/assets/Frame-CILo7GwX.js","/assets/Frame-D_XJdsgL.css","/assets/Hearing-B7ZrPQY0.js","/assets/Hearing-CeAS52y6.css","/assets/Home-CwTiSALO.js","/assets/Home-cXcCRkGK.css","/assets/Item-CSZSd5j3.js","/assets/Item-Cefo0R03.css","/assets/Kept-CvJQtRQX.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-BhcRTY3j.js","/assets/Listing-CIE7A2He.css","/assets/Loop-BNhh91Jc.js","/assets/Loop-FgunV0af.css","/assets/Me-BW5CUSYG.css","/assets/Me-Cody2OaR.js","/assets/Messages-BAkfrMDI.js","/assets/Messages-BGVZJ6QQ.css","/assets/Near-CtRE_zAN.js","/assets/Notifications-BXoDuP3V.js","/assets/Notifications-zGfGILbZ.css","/assets/Offers-Hmj47Smf.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-BxqrFtF2.js","/assets/OrderPage-CuZXYwsa.css","/assets/OrderPage-D-pGqGsK.js","/assets/Origin-Cz0YV1iG.js","/assets/OwnData-B5_Tfs7y.js","/assets/OwnData-bmEH5COL.css","/assets/Person-CzG4btfP.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-eNMCJNiQ.js","/assets/QrCode-BYG58qOE.js","/assets/Records-lrDc3liC.js","/assets/Row-C2lhlqhL.css","/assets/Row-D5PInDD9.js","/assets/Sheet-C7zmcTD1.css","/assets/Sheet-CpX8V_6w.js","/assets/Speaker-C6YFZLfu.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-Ck3Cy6tR.js","/assets/Today-Bhej_LwM.js","/assets/Today-DDgDqoRb.css","/assets/Topic-BPzHl1Tf.js","/assets/Topic-jSCugEyb.css","/assets/Volunteers-Df3s8M60.js","/assets/Volunteers-QYDl_BjK.css","/assets/Vote-BpTDi96O.css","/assets/Vote-_6RPnSMo.js","/assets/Waiting-B5Gt64ln.css","/assets/Waiting-K_sWeTFI.js","/assets/WatchPage-CdM60SoX.js","/assets/Watches-BTA9fA7N.css","/assets/Watches-xKC9un2L.js","/assets/acting-nveZCu7a.js","/assets/actions-RQojaiiG.js","/assets/attempt-DOzIUtMg.js","/assets/check-BDuyjPE4.js","/assets/danger-BQDnf441.js","/assets/draft-CwihNGCP.js","/assets/dwellers-C-gPLcAI.js","/assets/en-CNe0AuCA.js","/assets/fetching-DqS6ozuj.js","/assets/index-BXOimTG_.css","/assets/index-Dxyo4g8k.js","/assets/limits-LRMzIWPY.js","/assets/listings-B7jL8NNG.js","/assets/names-DUyo2dxE.js","/assets/open-BI2OacC0.js","/assets/origin-DGS98GaW.css","/assets/origin-DgZYaX6z.js","/assets/photo-CFtK_Mm4.js","/assets/place-DdkXx0Zm.js","/assets/prefill-nPLSHVJ9.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/save-D76B9v4u.js","/assets/sha2-eCFjHfzS.js","/assets/step-CrDYzZ1Q.js","/assets/time-DvrcC1M1.js","/assets/title-mqBzcMbu.js","/assets/words-BpNnLT2X.js","/assets/words-BuoisxoF.js","/assets/words-CLf5p9RP.js","/assets/words-WL1wR-79.js","/icon.svg","/manifest.webmanifest"]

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

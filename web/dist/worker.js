// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-50733b906607'
const FILES = ["/","/assets/AgreeWatch-DHjp2YOL.js","/assets/Card-DwH7qtYE.js","/assets/Cards-8UT_Z1tX.css","/assets/Cards-BCVSdoRG.js","/assets/CasePage-BrFJo7ZE.css","/assets/CasePage-DRxTRCJ8.js","/assets/CaseRows-DmsObE5Q.js","/assets/CaseRows-Dt0ia-Js.css","/assets/Certificate-BpEi-eeb.css","/assets/Certificate-Dg6BMkU8.js","/assets/CheckRows-Dc4VPKiu.js","/assets/CheckRows-_yPi7d1u.css","/assets/Checks-DmE_DJnu.js","/assets/Decide-BNSPgmJ8.js","/assets/Decide-Dx7znIRS.css","/assets/Diary-iQXZsxAm.js","/assets/Emergency-BahuUObW.js","/assets/Emergency-Gh1Iqk-3.css","/assets/End-BgnqvCNp.js","/assets/Entries-8ytvnJXf.js","/assets/Entries-C5UNR6zk.css","/assets/Entry-BwiZ_aFi.css","/assets/Entry-D0MSwgay.js","/assets/Errand-14L2h5me.css","/assets/Errand-DrdxbdKa.js","/assets/Finder-CVNWTnOG.css","/assets/Finder-Wivom1rs.js","/assets/Frame-DWY5SkDj.js","/assets/Frame-D_XJdsgL.css","/assets/Hearing-CeAS52y6.css","/assets/Hearing-DuFqRiS9.js","/assets/Home-CV0C5ssk.js","/assets/Home-cXcCRkGK.css","/assets/Item-Cefo0R03.css","/assets/Item-D_rRGgem.js","/assets/Kept-W9aeFhGs.js","/assets/Kept-j2JuMTwb.css","/assets/Listing-CIE7A2He.css","/assets/Listing-JZQacY2C.js","/assets/Loop-FgunV0af.css","/assets/Loop-duzJ5K9b.js","/assets/Me-BW5CUSYG.css","/assets/Me-ycml_4_Y.js","/assets/Messages-BGVZJ6QQ.css","/assets/Messages-BjwFXeOa.js","/assets/Near-mNze3J-t.js","/assets/Notifications-TIn3qHuN.js","/assets/Notifications-zGfGILbZ.css","/assets/Offers-CcTCRksS.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-BZT03gn5.js","/assets/OrderPage-CuZXYwsa.css","/assets/OrderPage-Dw7Ujrly.js","/assets/Origin-CmUvgjL8.js","/assets/OwnData-bmEH5COL.css","/assets/OwnData-s3b5FR_4.js","/assets/Person-DhheZQ-o.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-DAKUC19U.js","/assets/QrCode-PKW6lKQi.js","/assets/Records-CiYFWFTZ.js","/assets/Row-C2lhlqhL.css","/assets/Row-Dls4DRR9.js","/assets/Sheet-C5CHx1xd.js","/assets/Sheet-C7zmcTD1.css","/assets/Speaker-BWFcb0yH.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-CR2JxgLb.js","/assets/Today-1QGQ8h1u.js","/assets/Today-DDgDqoRb.css","/assets/Topic-BAJruPGZ.js","/assets/Topic-jSCugEyb.css","/assets/Volunteers--bQme1E5.js","/assets/Volunteers-QYDl_BjK.css","/assets/Vote-BpTDi96O.css","/assets/Vote-DWR0zbYr.js","/assets/Waiting-B5Gt64ln.css","/assets/Waiting-WYJRgF5O.js","/assets/WatchPage-D0SOtpcQ.js","/assets/Watches-BTA9fA7N.css","/assets/Watches-QMfUh_iT.js","/assets/acting-DiZxJ6Cl.js","/assets/actions-RQojaiiG.js","/assets/attempt-BsJwXtWQ.js","/assets/check-BDuyjPE4.js","/assets/danger-BQDnf441.js","/assets/draft-5h67RuGc.js","/assets/dwellers-BBKPuK4s.js","/assets/en-CEPABCYw.js","/assets/fetching-DqS6ozuj.js","/assets/index-BXOimTG_.css","/assets/index-D_R_sqP1.js","/assets/limits-LRMzIWPY.js","/assets/listings-DT7DGosX.js","/assets/names-BlD6GvVq.js","/assets/open-NE85A04h.js","/assets/origin-CFRaI7Dw.js","/assets/origin-DGS98GaW.css","/assets/photo-B3XcnNtz.js","/assets/place-RJ5JTGqj.js","/assets/prefill-BDEqu6TA.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/save-DGE66j7M.js","/assets/sha2-DB0EYn_y.js","/assets/step-Cx0LRB8a.js","/assets/time-CCMxf6ud.js","/assets/title-DbNIJ0B-.js","/assets/words-53-58QC5.js","/assets/words-B-lv7n_J.js","/assets/words-CWaNnIN7.js","/assets/words-D9eCy9bW.js","/icon.svg","/manifest.webmanifest"]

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

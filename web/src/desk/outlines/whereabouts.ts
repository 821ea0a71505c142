import { inChinese } from '../../words/words'
import { t } from './words'

/** Cities that anybody knows, with longitude and latitude: the capitals of provinces, and others where those are far apart. */
const CITIES: [string, string, number, number][] = [
  ['北京', 'Beijing', 116.4, 39.9],
  ['天津', 'Tianjin', 117.2, 39.1],
  ['石家庄', 'Shijiazhuang', 114.51, 38.04],
  ['太原', 'Taiyuan', 112.55, 37.87],
  ['呼和浩特', 'Hohhot', 111.75, 40.84],
  ['呼伦贝尔', 'Hulunbuir', 119.77, 49.21],
  ['沈阳', 'Shenyang', 123.43, 41.8],
  ['大连', 'Dalian', 121.61, 38.91],
  ['长春', 'Changchun', 125.32, 43.82],
  ['哈尔滨', 'Harbin', 126.53, 45.8],
  ['上海', 'Shanghai', 121.47, 31.23],
  ['南京', 'Nanjing', 118.8, 32.06],
  ['徐州', 'Xuzhou', 117.28, 34.2],
  ['杭州', 'Hangzhou', 120.16, 30.27],
  ['温州', 'Wenzhou', 120.7, 28],
  ['合肥', 'Hefei', 117.23, 31.82],
  ['福州', 'Fuzhou', 119.3, 26.07],
  ['厦门', 'Xiamen', 118.09, 24.48],
  ['南昌', 'Nanchang', 115.86, 28.68],
  ['济南', 'Jinan', 117.12, 36.65],
  ['青岛', 'Qingdao', 120.38, 36.07],
  ['郑州', 'Zhengzhou', 113.63, 34.75],
  ['武汉', 'Wuhan', 114.31, 30.59],
  ['长沙', 'Changsha', 112.94, 28.23],
  ['广州', 'Guangzhou', 113.26, 23.13],
  ['深圳', 'Shenzhen', 114.06, 22.54],
  ['南宁', 'Nanning', 108.37, 22.82],
  ['桂林', 'Guilin', 110.29, 25.27],
  ['海口', 'Haikou', 110.2, 20.04],
  ['重庆', 'Chongqing', 106.55, 29.56],
  ['成都', 'Chengdu', 104.07, 30.57],
  ['贵阳', 'Guiyang', 106.63, 26.65],
  ['昆明', 'Kunming', 102.83, 24.88],
  ['拉萨', 'Lhasa', 91.17, 29.65],
  ['西安', "Xi'an", 108.94, 34.34],
  ['兰州', 'Lanzhou', 103.83, 36.06],
  ['敦煌', 'Dunhuang', 94.66, 40.14],
  ['西宁', 'Xining', 101.78, 36.62],
  ['银川', 'Yinchuan', 106.23, 38.49],
  ['乌鲁木齐', 'Ürümqi', 87.62, 43.83],
  ['喀什', 'Kashgar', 75.99, 39.47],
]
const KM_PER_DEG = 111.2
const NEAR_KM = 20

/** Return where a position lies, in the words of somebody who reads no coordinates: 太原以东约90公里. */
export function whereabouts(longitude: number, latitude: number): string {
  const across = KM_PER_DEG * Math.cos((latitude * Math.PI) / 180)
  const { city, east, north, km } = CITIES.map(([zh, en, x, y]) => {
    const [east, north] = [(longitude - x) * across, (latitude - y) * KM_PER_DEG]
    return { city: inChinese() ? zh : en, east, north, km: Math.hypot(east, north) }
  }).reduce((one, other) => (other.km < one.km ? other : one))
  if (km < NEAR_KM) return t.near(city)
  const eighth = (Math.round(Math.atan2(east, north) / (Math.PI / 4)) + 8) % 8
  return t.away(city, t.directions[eighth]!, Math.round(km / 10) * 10)
}

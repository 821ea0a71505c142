export const isMapFile = (name: string): boolean => /\.(zip|shp|kml|kmz|(geo)?json)$/i.test(name)

/** Return whether a file is named as files of outlines are. */
export const isMapFile = (name: string): boolean => /\.(zip|shp|kml|kmz|(geo)?json)$/i.test(name)

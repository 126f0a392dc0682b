import { exposeService } from '../../lab/worker-service.ts';
import { RaceService } from './race-service.ts';

exposeService(new RaceService());
